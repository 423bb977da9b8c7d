package dev.vedette.wire.tls;

import dev.vedette.file.ConfigurationFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The trusted CA certificates: those of a file, read once, and those of a directory, which is scanned again during
 * handshakes. Thread-safe.
 */
final class TrustStore {

    /** OpenSSL reads only the files that are named by subject hash, as {@code openssl rehash} creates them. */
    private static final Pattern HASHED_NAME = Pattern.compile("[0-9a-f]{8}\\.[0-9]+");

    private static final String SKIPPING = "Skipping a file in tls-ca-cert-dir: ";
    private static final long MAX_SCAN_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** @param version changes when the file does */
    private record Entry(String version, List<StoredCertificate> certificates) {}

    private final List<StoredCertificate> fixed;
    private final @Nullable Path directory;
    private Map<Path, Entry> entries = Map.of();
    private List<String> skipped = List.of();
    private long scannedNanos;
    private volatile List<StoredCertificate> all;

    private TrustStore(List<StoredCertificate> fixed, @Nullable Path directory) {
        this.fixed = fixed;
        this.directory = directory;
        this.all = fixed;
    }

    /** Reads the file and the directory. With neither, no peer is trusted. */
    static TrustStore read(@Nullable Path file, @Nullable Path directory) throws TlsException {
        TrustStore store = new TrustStore(
                file == null ? List.of() : PemFile.read(file, PemFile.CA).certificates(), directory);
        if (directory != null) {
            try {
                store.scan(directory);
            } catch (IOException e) {
                throw new TlsException(PemFile.CA + directory + ": " + ConfigurationFile.reason(e), e);
            }
        }
        return store;
    }

    /** Returns the result of the last scan. Does not block. */
    List<StoredCertificate> stored() {
        return all;
    }

    List<X509Certificate> certificates() {
        return all.stream().map(StoredCertificate::certificate).toList();
    }

    /** Scans the directory if the last scan is more than a second old, so that a removed CA stops being trusted. */
    synchronized void refreshIfStale() {
        if (System.nanoTime() - scannedNanos > MAX_SCAN_AGE_NANOS) {
            refresh();
        }
    }

    /** Scans the directory now. If it cannot be listed, the previous result stays in use. */
    synchronized void refresh() {
        if (directory != null) {
            try {
                scan(directory);
            } catch (IOException e) {
                scannedNanos = System.nanoTime();
            }
        }
    }

    /** Returns log lines about the directory: files that were skipped, or the absence of any CA. */
    synchronized List<String> warnings() {
        return directory != null && entries.isEmpty() && skipped.isEmpty()
                ? List.of(
                        "tls-ca-cert-dir " + directory + " has no certificate with a hashed name; run 'openssl rehash'")
                : skipped;
    }

    private synchronized void scan(Path from) throws IOException {
        Map<Path, Entry> found = new HashMap<>();
        List<String> problems = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                from, file -> HASHED_NAME.matcher(file.getFileName().toString()).matches())) {
            for (Path file : files) {
                try {
                    found.put(file, entry(file));
                } catch (TlsException e) {
                    problems.add(String.valueOf(e.getMessage()));
                } catch (IOException e) {
                    problems.add(SKIPPING + file + ": " + ConfigurationFile.reason(e));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        List<StoredCertificate> merged = new ArrayList<>(fixed);
        found.values().forEach(entry -> merged.addAll(entry.certificates));
        entries = found;
        skipped = problems;
        scannedNanos = System.nanoTime();
        all = List.copyOf(merged);
    }

    private Entry entry(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        String version = attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
        Entry known = entries.get(file);
        return known != null && known.version.equals(version)
                ? known
                : new Entry(version, PemFile.read(file, SKIPPING).certificates());
    }
}
