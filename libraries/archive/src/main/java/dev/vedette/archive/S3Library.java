package dev.vedette.archive;

import dev.vedette.file.Directories;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Loads the S3 client from the directory {@code s3} beside this jar. Its many jars would otherwise cost every process memory and descriptors. */
final class S3Library {
    private static ObjectStore.@Nullable Buckets loaded;

    private S3Library() {}

    static synchronized ObjectStore.Buckets buckets() throws IOException {
        if (loaded == null) {
            Path directory = Path.of(URI.create(S3Library.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toString()))
                    .resolveSibling("s3");
            List<URL> jars = new ArrayList<>();
            for (Path jar : Directories.list(directory)) {
                jars.add(jar.toUri().toURL());
            }
            ClassLoader loader = new URLClassLoader("s3", jars.toArray(URL[]::new), S3Library.class.getClassLoader());
            loaded = ServiceLoader.load(ObjectStore.Buckets.class, loader)
                    .findFirst()
                    .orElseThrow(() -> new IOException("the S3 client is missing from " + directory));
        }
        return loaded;
    }
}
