package dev.vedette.launcher.config;

import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.EscapingWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Recovers the exact bytes of the program's arguments from /proc. The JVM decodes them using the locale, which can lose
 * bytes: with a Latin-1 {@code --requirepass}, no client could log in, and a Latin-1 {@code --dir} would not be found.
 */
public final class RawArguments {

    private RawArguments() {}

    /** Returns the arguments as {@link ByteText}, one byte per char. */
    public static List<String> of(String... arguments) {
        return Arrays.stream(arguments).allMatch(RawArguments::isPlain) ? List.of(arguments) : raw(arguments);
    }

    /** Runs a picocli command with byte-exact arguments and paths. Returns its exit status. */
    public static int execute(Object program, String... arguments) {
        return parser(program)
                .execute(of(arguments).stream().map(ByteText::decode).toArray(String[]::new));
    }

    /** Returns a picocli parser that creates byte-exact paths. */
    public static picocli.CommandLine parser(Object program) {
        return new picocli.CommandLine(program)
                .registerConverter(Path.class, name -> BytePath.of(ByteText.encode(name)))
                .setExecutionExceptionHandler((bug, command, _) -> {
                    // Its message may quote a reply.
                    bug.printStackTrace(new EscapingWriter(command.getErr()));
                    return command.getCommandSpec().exitCodeOnExecutionException();
                });
    }

    private static boolean isPlain(String argument) {
        return argument.chars().allMatch(c -> c < 0x7f);
    }

    private static List<String> raw(String... arguments) {
        try {
            String all = ByteText.of(Files.readAllBytes(Path.of("/proc/self/cmdline")));
            String[] raw = all.split("\0", -1);
            int end = raw.length - 1; // after the last terminator
            if (end >= arguments.length) {
                return List.of(raw).subList(end - arguments.length, end);
            }
        } catch (IOException noProcFileSystem) {
            // Not on Linux: fall back to the JVM's decoded text.
        }
        return Arrays.stream(arguments).map(ByteText::encode).toList();
    }
}
