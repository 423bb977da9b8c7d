package dev.vedette.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** A Node.js program under src/test, with locked dependencies. */
public final class NpmProject {

    private NpmProject() {}

    /** Copies src/test/NAME to target/NAME, runs {@code npm ci} there if needed, and returns the script's absolute path. */
    public static synchronized Path install(String name, String script) throws Exception {
        Path source = Path.of("src", "test", name);
        Path target = Files.createDirectories(Path.of("target", name));
        Path lock = target.resolve("package-lock.json");
        boolean current = Files.exists(lock)
                && Files.mismatch(lock, source.resolve("package-lock.json")) < 0
                && Files.exists(target.resolve("node_modules/.package-lock.json"));
        for (String file : List.of(script, "package.json", "package-lock.json")) {
            Files.copy(source.resolve(file), target.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        if (!current) {
            Program.of("npm", "ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund")
                    .in(target)
                    .output();
        }
        return target.resolve(script).toAbsolutePath();
    }
}
