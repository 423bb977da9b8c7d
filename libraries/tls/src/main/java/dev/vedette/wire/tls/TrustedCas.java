package dev.vedette.wire.tls;

import dev.vedette.file.ConfigurationFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Collects the CAs for outgoing TLS connections: Java's trust store, the operating system's bundle, {@code SSL_CERT_FILE},
 * {@code SSL_CERT_DIR} and the configured files. All methods block on file I/O.
 */
public final class TrustedCas {

    /** Debian and Alpine, Red Hat, SUSE, BSD and macOS. */
    private static final List<Path> SYSTEM_BUNDLES = List.of(
            Path.of("/etc/ssl/certs/ca-certificates.crt"),
            Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
            Path.of("/etc/ssl/ca-bundle.pem"),
            Path.of("/etc/ssl/cert.pem"));

    /** The names under which OpenSSL looks up a CA in a directory. */
    private static final String HASHED_NAME = "[0-9a-f]{8}\\.\\d+";

    private TrustedCas() {}

    /**
     * Returns trust managers for the union of all sources.
     *
     * @param warnings receives a message for each skipped file. The environment is shared with other programs, so a bad file
     *     there is not fatal
     * @throws IOException if one of the configured {@code files} is unusable
     */
    public static TrustManagerFactory load(List<Path> files, Map<String, String> environment, Consumer<String> warnings)
            throws IOException {
        try {
            Set<Certificate> cas = new LinkedHashSet<>(javaTrustStore());
            for (Path file : files) {
                cas.addAll(read(file));
            }
            for (Path file : systemFiles(environment, warnings)) {
                try {
                    cas.addAll(read(file));
                } catch (IOException e) {
                    warnings.accept(String.valueOf(e.getMessage()));
                }
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate ca : cas) {
                store.setCertificateEntry("ca" + store.size(), ca);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            return trust;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot load Java's trust store: " + e.getMessage(), e);
        }
    }

    /** Reads a PEM or DER file, which must contain at least one certificate. */
    public static Collection<? extends Certificate> read(Path file) throws IOException {
        Collection<? extends Certificate> certificates;
        try {
            certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new IOException("cannot read the CA file " + file + ": " + ConfigurationFile.reason(e), e);
        } catch (CertificateException e) {
            throw new IOException("the CA file " + file + " is not a list of certificates: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new IOException("the CA file " + file + " contains no certificate");
        }
        return certificates;
    }

    /** Returns the system's bundle if Java's trust store is empty, as in the packaged runtime; otherwise null. */
    public static @Nullable Path replacementForJavaTrustStore() {
        try {
            return javaTrustStore().isEmpty() ? systemBundle().orElse(null) : null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot load Java's trust store: " + e.getMessage(), e);
        }
    }

    private static Optional<Path> systemBundle() {
        // An explicit Java trust store may be meant as a restriction, so the system's bundle must not widen it.
        return System.getProperty("javax.net.ssl.trustStore") != null
                ? Optional.empty()
                : SYSTEM_BUNDLES.stream().filter(Files::exists).findFirst();
    }

    private static List<Certificate> javaTrustStore() throws GeneralSecurityException {
        TrustManagerFactory java = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        java.init((KeyStore) null);
        return List.of(((X509TrustManager) java.getTrustManagers()[0]).getAcceptedIssuers());
    }

    private static List<Path> systemFiles(Map<String, String> environment, Consumer<String> warnings) {
        List<Path> files = new ArrayList<>();
        systemBundle().ifPresent(files::add);
        String bundle = environment.getOrDefault("SSL_CERT_FILE", "");
        if (!bundle.isEmpty()) {
            files.add(Path.of(bundle));
        }
        for (String directory : environment.getOrDefault("SSL_CERT_DIR", "").split(":")) {
            if (directory.isEmpty()) {
                continue;
            }
            try (Stream<Path> entries = Files.list(Path.of(directory))) {
                entries.filter(file -> file.getFileName().toString().matches(HASHED_NAME))
                        .forEach(files::add);
            } catch (IOException e) {
                warnings.accept("cannot read the CA directory " + directory + ": " + ConfigurationFile.reason(e));
            }
        }
        return files;
    }
}
