package dev.vedette.wire.file;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Files in jars. They are asked of a class's module: {@link Class#getResourceAsStream} first searches all modules of the
 * runtime, whose index then stays in memory.
 */
public final class Resources {

    private Resources() {}

    /**
     * Opens one.
     *
     * @param name relative to the package of {@code owner}, unless it begins with a slash
     */
    public static InputStream open(Class<?> owner, String name) throws IOException {
        String path = name.startsWith("/") ? name : owner.getPackageName().replace('.', '/') + "/" + name;
        InputStream content = owner.getModule().getResourceAsStream(path);
        if (content == null) {
            throw new FileNotFoundException(path + " is in no jar");
        }
        return content;
    }

    /** The lines of an ASCII file that is part of the program, without those that begin with {@code #}. */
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
