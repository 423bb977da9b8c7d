package dev.vedette.demo;

import dev.vedette.process.Installation;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Chooses the command-line client for the demo's hints. */
final class ClientProgram {

    private ClientProgram() {}

    /** Returns {@code redis-cli} if it is on PATH, otherwise the shell command for {@code vedette cli}. */
    static String command() {
        return command(System.getenv().getOrDefault("PATH", ""), Installation.program("vedette"));
    }

    static String command(String searchPath, Path vedette) {
        if (Arrays.stream(searchPath.split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "redis-cli")))) {
            return "redis-cli";
        }
        String path = vedette.toString();
        return (path.matches("[\\w/.+-]+") ? path : "'" + path.replace("'", "'\\''") + "'") + " cli";
    }
}
