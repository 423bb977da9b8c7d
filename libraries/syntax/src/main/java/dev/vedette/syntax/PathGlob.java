package dev.vedette.syntax;

import dev.vedette.file.PortableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Expands the shell wildcards of an {@code include} directive. Any path component may contain wildcards. */
public final class PathGlob {

    private PathGlob() {}

    /** Returns true if the path contains a wildcard. */
    public static boolean isPattern(String path) {
        return path.indexOf('*') >= 0 || path.indexOf('?') >= 0 || path.indexOf('[') >= 0;
    }

    /** Returns the matching files, sorted by name. A relative pattern is resolved against {@code directory}. */
    public static List<Path> files(Path directory, String pattern) {
        String path = PortableFiles.isUnix(directory) ? pattern : pattern.replace('\\', '/');
        // The directories before the first wildcard include any root, such as / or C:/.
        int literalEnd = path.split("[*?\\[]", 2)[0].lastIndexOf('/') + 1;
        List<Path> found = List.of(BytePath.resolve(directory, path.substring(0, literalEnd)));
        for (String element : path.substring(literalEnd).split("/")) {
            if (element.isEmpty()) {
                continue;
            }
            List<Path> next = new ArrayList<>();
            for (Path base : found) {
                if (isPattern(element)) {
                    addMatching(base, element, next);
                } else if (Files.exists(BytePath.resolve(base, element))) {
                    next.add(BytePath.resolve(base, element));
                }
            }
            next.sort(Comparator.comparing(BytePath::text));
            found = next;
        }
        return found;
    }

    private static void addMatching(Path base, String element, List<Path> into) {
        String glob = element.replace("[!", "[^"); // shells negate a class with ! as well as ^
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(base)) {
            for (Path entry : entries) {
                String name = BytePath.text(entry.getFileName());
                if (Glob.matches(glob, name, false) && (element.startsWith(".") || !name.startsWith("."))) {
                    into.add(entry);
                }
            }
        } catch (IOException notADirectory) {
            // As in glob(3), an unreadable directory has no matches.
        }
    }
}
