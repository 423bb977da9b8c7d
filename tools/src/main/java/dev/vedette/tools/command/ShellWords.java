package dev.vedette.tools.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Formats the words of a command for a POSIX shell in any working directory. */
public final class ShellWords {

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellWords() {}

    /** Returns the start of a command. It names the running installation, which need not be on the PATH. */
    public static String program(String tool) {
        String home = System.getProperty("vedette.home");
        try {
            return (home == null
                            ? "vedette"
                            : quote(Path.of(home, "bin", "vedette").toRealPath())) + " " + tool + " ";
        } catch (IOException removed) {
            return "vedette " + tool + " ";
        }
    }

    public static String quote(Path path) {
        return quote(path.toAbsolutePath().toString());
    }

    public static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
