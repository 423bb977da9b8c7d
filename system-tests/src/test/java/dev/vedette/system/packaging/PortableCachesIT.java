package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An AOT cache is copied to other CPUs with its image or VM template, so it must contain no machine code. */
class PortableCachesIT {

    private static final Path LIB = Checkout.file("launcher/target/dist/lib");

    /** Every program's cache is built with one of these option files. */
    @ParameterizedTest
    @ValueSource(strings = {"common", "tool"})
    void aCacheHasNoMachineCode(String options, @TempDir Path directory) throws IOException {
        Path cache = directory.resolve("test.aot");
        printVersion(options, "-XX:AOTCacheOutput=" + cache);

        String log = printVersion(
                options,
                "-XX:AOTMode=on",
                "-XX:AOTCache=" + cache,
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:+AOTAdapterCaching",
                "-Xlog:aot+codecache+init");

        assertTrue(log.contains("AOT Code Cache is empty"), log);
    }

    private static String printVersion(String optionFile, String... options) throws IOException {
        List<Object> arguments = new ArrayList<>(List.of("@" + LIB.resolve("jvm/" + optionFile + ".options")));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("-cp", LIB.resolve("launcher.jar"), "dev.vedette.launcher.VedetteMain", "--version"));
        return Program.of(Path.of(System.getProperty("java.home"), "bin", "java"), arguments.toArray())
                .output();
    }
}
