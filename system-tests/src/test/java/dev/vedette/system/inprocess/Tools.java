package dev.vedette.system.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs subcommands of {@code vedette} inside the test JVM. Not for restoring an AOF, which takes over the JVM's logging. */
public final class Tools {

    private Tools() {}

    /** Asserts the exit status and a part of the output, and returns the output with standard error. */
    public static String expect(int status, String text, Object tool, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
        assertEquals(status, new CommandLine(tool).setOut(writer).setErr(writer).execute(words), output::toString);
        assertTrue(output.toString().contains(text), output::toString);
        return output.toString();
    }
}
