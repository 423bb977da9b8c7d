package dev.vedette.tools.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.tools.shards.RestoreCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import picocli.CommandLine;

/** The exit status and the output, standard error included, of one command. */
record Run(int status, String output) {

    /** Runs {@code vedette check} in this JVM. */
    static Run check(Object... arguments) {
        return inProcess(new CheckCommand(), arguments);
    }

    /** Runs {@code vedette restore} in this JVM. Not for a source with commands: a replay takes over the JVM's logging. */
    static Run restore(Object... arguments) {
        return inProcess(new RestoreCommand(), arguments);
    }

    private static Run inProcess(Tool tool, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int status = new CommandLine(tool).setOut(writer).setErr(writer).execute(strings(arguments));
        return new Run(status, output.toString());
    }

    /** Runs {@code bin/vedette} in a new working directory below {@code scratch}. */
    static Run vedette(Path scratch, Object... arguments) throws IOException, InterruptedException {
        try (RunningProgram program = start(scratch, arguments)) {
            return new Run(program.awaitExit(), program.out() + program.err());
        }
    }

    static RunningProgram start(Path scratch, Object... arguments) throws IOException {
        return Program.bin("vedette", arguments)
                .in(Files.createTempDirectory(scratch, "run"))
                .start();
    }

    private static String[] strings(Object... arguments) {
        return Arrays.stream(arguments).map(String::valueOf).toArray(String[]::new);
    }

    void expect(int wantedStatus, String... fragments) {
        assertEquals(wantedStatus, status, output);
        for (String fragment : fragments) {
            assertTrue(output.contains(fragment), "'" + fragment + "' is missing in:\n" + output);
        }
    }
}
