package dev.vedette.console.show;

import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Provides the page's files as a directory, which vertx-web's static handler needs. Vert.x's own unpacking is off, because it would
 * make every process depend on a writable temporary directory, and would prefer files in the working directory.
 */
final class PageDirectory {

    private static final String ROOT = "vedette-console/";

    private PageDirectory() {}

    /**
     * Returns the directory. Blocks.
     *
     * @param preferred where to unpack a jar; if it is null or not writable, a temporary directory is used
     */
    static Path provide(@Nullable Path preferred) throws IOException, URISyntaxException {
        URL index = Objects.requireNonNull(PageDirectory.class.getResource("/" + ROOT + "index.html"));
        if (!(index.openConnection() instanceof JarURLConnection connection)) {
            return Objects.requireNonNull(Path.of(index.toURI()).getParent());
        }
        connection.setUseCaches(false);
        try (JarFile jar = connection.getJarFile()) {
            return provide(jar, preferred);
        }
    }

    static Path provide(JarFile jar, @Nullable Path preferred) throws IOException {
        if (preferred != null) {
            try {
                return unpack(jar, PrivateFiles.createDirectories(preferred.toAbsolutePath()), false);
            } catch (IOException notWritable) {
                // Falls back below.
            }
        }
        return unpack(jar, Files.createTempDirectory("vedette-console-"), true);
    }

    /** Writes only the files that differ, so that a restart needs no free disk space. */
    private static Path unpack(JarFile jar, Path directory, boolean temporary) throws IOException {
        if (temporary) {
            directory.toFile().deleteOnExit();
        }
        for (JarEntry entry : Collections.list(jar.entries())) {
            if (!entry.getName().startsWith(ROOT)) {
                continue;
            }
            Path file = directory.resolve(entry.getName().substring(ROOT.length()));
            if (temporary) {
                file.toFile().deleteOnExit();
            }
            if (!entry.isDirectory()) {
                try (InputStream in = jar.getInputStream(entry)) {
                    byte[] content = in.readAllBytes();
                    if (!Files.isRegularFile(file) || !Arrays.equals(content, Files.readAllBytes(file))) {
                        Files.createDirectories(Objects.requireNonNull(file.getParent()));
                        Files.write(file, content);
                    }
                }
            }
        }
        PrivateFiles.restrict(directory);
        return directory;
    }
}
