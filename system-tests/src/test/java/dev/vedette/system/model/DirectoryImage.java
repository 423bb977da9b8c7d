package dev.vedette.system.model;

import dev.vedette.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The content of a directory tree at one instant.
 *
 * @param files maps relative paths to their content, one char per byte
 */
record DirectoryImage(Map<Path, String> files) {

    /** Reads the directory until two passes agree, so the image is consistent even while a server is writing. */
    static DirectoryImage of(Path directory) {
        return Eventually.match(
                        "two reads of " + directory + " agree",
                        () -> Optional.of(read(directory)).filter(first -> first.equals(read(directory))),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static DirectoryImage read(Path directory) {
        try {
            Map<Path, String> files = new TreeMap<>();
            for (Path file : list(directory)) {
                files.put(directory.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return new DirectoryImage(files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the directory equal to this image. Existing files are overwritten in place and so keep their identity. */
    void writeTo(Path directory) throws IOException {
        for (Path file : list(directory)) {
            if (!files.containsKey(directory.relativize(file))) {
                Files.delete(file);
            }
        }
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Path target = directory.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.writeString(target, file.getValue(), StandardCharsets.ISO_8859_1);
        }
    }

    /** Returns all regular files under the directory. */
    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> tree = Files.walk(directory)) {
            return tree.filter(Files::isRegularFile).toList();
        }
    }

    /** Deletes a directory tree if it exists. */
    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> tree = Files.walk(directory)) {
                for (Path path : tree.toList().reversed()) {
                    Files.deleteIfExists(path);
                }
            }
        }
    }
}
