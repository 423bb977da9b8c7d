package dev.vedette.syntax;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts a path to a string for libraries that accept only strings. If the process locale cannot encode the path,
 * creates a symbolic link to it under {@code java.io.tmpdir}, which is deleted when the process exits.
 * Without it, a server whose {@code dir} has a Latin-1 name could not transfer the file of a full sync.
 */
public final class SpelledPath {

    private static final Map<Path, String> LINKS = new HashMap<>();

    private SpelledPath() {}

    /** Returns a string that refers to the path, either directly or through a symbolic link. */
    public static String of(Path path) throws IOException {
        String decoded = ByteText.decode(BytePath.text(path));
        try {
            if (Path.of(decoded).equals(path)) {
                return decoded;
            }
        } catch (InvalidPathException notInThisLocale) {
            // Fall back to a symbolic link.
        }
        return link(path.toAbsolutePath());
    }

    private static synchronized String link(Path path) throws IOException {
        String known = LINKS.get(path);
        if (known == null) {
            Path directory = Files.createTempDirectory("vedette-link");
            Path link = Files.createSymbolicLink(directory.resolve("to"), path);
            directory.toFile().deleteOnExit();
            link.toFile().deleteOnExit(); // deletion runs in reverse order, so the link is deleted first
            known = link.toString();
            LINKS.put(path, known);
        }
        return known;
    }
}
