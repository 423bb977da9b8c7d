package dev.vedette.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jetbrains.annotations.ApiStatus;

/** Runs several commands of {@code vedette} in one JVM, so that one AOT cache gets the classes of all. */
@ApiStatus.Internal
public final class CommandBatch {

    private CommandBatch() {}

    /** Reads one command per line from standard input, with spaces between its arguments. Ignores their exit statuses. */
    public static void main(String[] arguments) throws IOException {
        new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> VedetteMain.execute(line.split(" ")));
        ProcessEnd.exit(0);
    }
}
