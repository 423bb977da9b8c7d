package dev.vedette.file;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Loads classpath resources through the class's module. {@link Class#getResourceAsStream} would first search all
 * runtime modules, whose index then stays in memory.
 */
public final class Resources {

    private Resources() {}

    /**
     * Opens a resource.
     *
     * @param name relative to the package of {@code owner}, unless it starts with a slash
     */
    public static InputStream open(Class<?> owner, String name) throws IOException {
        String path = name.startsWith("/") ? name : owner.getPackageName().replace('.', '/') + "/" + name;
        InputStream content = owner.getModule().getResourceAsStream(path);
        if (content == null) {
            throw new FileNotFoundException("Resource " + path + " not found on the classpath");
        }
        return content;
    }

    /** Returns the lines of a bundled ASCII file, omitting those that start with {@code #}. */
    public static List<String> lines(Class<?> owner, String name) {
        try (InputStream file = open(owner, name)) {
            return new String(file.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
