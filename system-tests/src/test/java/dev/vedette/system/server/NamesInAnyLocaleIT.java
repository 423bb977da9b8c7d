package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** File names that the process's locale cannot encode. Services and containers often have no locale. */
class NamesInAnyLocaleIT {

    private static final Path ENV = Path.of("/usr/bin/env");

    @TempDir
    Path directory;

    private static String server() {
        return Checkout.bin("vedette-server").toString();
    }

    /** Every file of a configuration, in one directory with a UTF-8 name and in one with a Latin-1 name. */
    @Test
    void aServerFindsAndMakesItsFiles() throws Exception {
        for (String name : List.of("B\u00c3\u00bcro", "B\u00fcro")) {
            int port = Ports.reserve();
            Path folder = Files.createDirectory(BytePath.resolve(directory, name));
            Files.write(folder.resolve("users.acl"), ByteText.bytes("user default on >" + name + " ~* &* +@all\n"));
            Files.write(
                    directory.resolve("c.conf"),
                    ByteText.bytes("port " + port + "\nsave \"\"\ndir " + name + "\nlogfile " + name + ".log\npidfile "
                            + name + ".pid\naclfile users.acl\ndbfilename " + name + ".rdb"));
            try (RunningProgram running = Program.of(ENV, "LC_ALL=C", server(), "c.conf", "--timeout", "9")
                    .in(directory)
                    .start()) {
                running.awaitPingReply(port, "-NOAUTH");
                String login = "AUTH " + Quoting.quote(name) + "\r\n";
                assertEquals("+OK\r\n", TestClient.exchange(port, login, "\r\n"));
                assertTrue(Files.exists(BytePath.resolve(folder, name + ".pid")));
                assertTrue(Files.size(BytePath.resolve(folder, name + ".log")) > 0);
                assertEquals("", running.err());
            }
        }
    }

    /** The configuration file, and the working directory that it is relative to. */
    @Test
    void theConfigurationFileIsFound() throws Exception {
        int port = Ports.reserve();
        Path folder = Files.createDirectory(BytePath.resolve(directory, "B\u00c3\u00bcro"));
        Files.writeString(BytePath.resolve(folder, "r\u00c3\u00a4dis.conf"), "port " + port + "\nsave \"\"\n");
        try (RunningProgram running = Program.of(
                        Path.of("/bin/sh"),
                        "-c",
                        "cd B* && LC_ALL=C exec " + server() + " r*.conf --requirepass secret")
                .in(directory)
                .start()) {
            running.awaitPingReply(port, "-NOAUTH");
            assertEquals("", running.err());
        }
    }
}
