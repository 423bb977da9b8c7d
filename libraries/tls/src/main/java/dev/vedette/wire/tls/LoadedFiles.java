package dev.vedette.wire.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that is built from files and rebuilt when their content changes. Comparing content also detects replaced
 * symbolic links and preserved timestamps. Thread-safe.
 */
final class LoadedFiles<T> {

    interface Loader<T> {
        /** @param previous null on the first call */
        T load(@Nullable T previous) throws TlsException;
    }

    private final List<Path> files;
    private final Loader<T> loader;
    private byte[] digest;
    private volatile T current;

    /** @param files null entries are skipped */
    LoadedFiles(Loader<T> loader, @Nullable Path... files) throws TlsException {
        this.files = Arrays.stream(files).filter(Objects::nonNull).toList();
        this.loader = loader;
        this.digest = digest(this.files);
        this.current = loader.load(null);
    }

    T current() {
        return current;
    }

    /** Implements {@link Reloadable#reload}. */
    synchronized boolean reload() throws TlsException {
        // Computed before loading, so that a file which changes meanwhile is loaded again next time.
        byte[] now = digest(files);
        if (Arrays.equals(now, digest)) {
            return false;
        }
        current = loader.load(current);
        digest = now;
        return true;
    }

    private static byte[] digest(List<Path> files) {
        MessageDigest sha256;
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK supports SHA-256", e);
        }
        for (Path file : files) {
            try {
                sha256.update(PemFile.bytes(file));
            } catch (IOException reportedByLoader) {
                sha256.update((byte) 0);
            }
        }
        return sha256.digest();
    }
}
