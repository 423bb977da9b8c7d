package dev.vedette.wire.tls;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The values of the {@code tls-*} directives, except {@code tls-port} and {@code tls-auto-reload-interval}. An unset file or
 * string is null.
 *
 * @param asClient the certificate for outgoing connections; null to use {@code own}
 * @param outgoing whether connections to other servers are encrypted, by tls-replication or tls-cluster
 * @param protocols such as TLSv1.3, in any case; empty for TLS 1.2 and 1.3
 * @param ciphers an OpenSSL cipher list, for TLS 1.2 and earlier
 * @param suites the TLS 1.3 cipher suites; empty for all
 * @param nodeHost the host of a node, which checks the names in its peers' certificates; null for a plain server or sentinel
 */
public record TlsSettings(
        Identity own,
        @Nullable Identity asClient,
        @Nullable Path caFile,
        @Nullable Path caDirectory,
        @Nullable Path dhParams,
        ClientCertificates clientCertificates,
        boolean outgoing,
        List<String> protocols,
        @Nullable String ciphers,
        List<String> suites,
        boolean preferServerCiphers,
        boolean cachesSessions,
        int cachedSessionsMax,
        int cachedSeconds,
        Library library,
        @Nullable String nodeHost) {

    /** The directives that {@link #of} reads. */
    public static final List<String> DIRECTIVES = List.of(
            "tls-cert-file",
            "tls-key-file",
            "tls-key-file-pass",
            "tls-client-cert-file",
            "tls-client-key-file",
            "tls-client-key-file-pass",
            "tls-dh-params-file",
            "tls-ca-cert-file",
            "tls-ca-cert-dir",
            "tls-auth-clients",
            "tls-replication",
            "tls-cluster",
            "tls-protocols",
            "tls-ciphers",
            "tls-ciphersuites",
            "tls-prefer-server-ciphers",
            "tls-session-caching",
            "tls-session-cache-size",
            "tls-session-cache-timeout",
            "tls-library");

    /** The value of {@code tls-library}. */
    public enum Library {
        AUTO,
        BORINGSSL,
        JDK
    }

    /** The value of {@code tls-auth-clients}: whether clients must present a certificate. */
    public enum ClientCertificates {
        NO,
        OPTIONAL,
        YES
    }

    /** A certificate file, its key file and the key's password. */
    public record Identity(
            @Nullable Path certificate,
            @Nullable Path key,
            @Nullable String password) {

        /** Omits the password. */
        @Override
        public String toString() {
            return certificate + " with " + key;
        }
    }

    /**
     * Reads the settings from a configuration.
     *
     * @param directive returns a directive's value, or an empty string if it is unset
     * @param file resolves a configured path
     */
    public static TlsSettings of(UnaryOperator<String> directive, Function<String, Path> file) {
        return of(directive, file, null);
    }

    /** Like {@link #of(UnaryOperator, Function)}, for a node on this host. */
    public static TlsSettings of(
            UnaryOperator<String> directive, Function<String, Path> file, @Nullable String nodeHost) {
        Reader reader = new Reader(directive, file);
        Identity client = reader.identity("tls-client-");
        return new TlsSettings(
                reader.identity("tls-"),
                client.certificate == null || client.key == null ? null : client,
                reader.file("tls-ca-cert-file"),
                reader.file("tls-ca-cert-dir"),
                reader.file("tls-dh-params-file"),
                ClientCertificates.valueOf(directive.apply("tls-auth-clients").toUpperCase(Locale.ROOT)),
                reader.isOn("tls-replication") || reader.isOn("tls-cluster"),
                reader.words("tls-protocols", " "),
                reader.text("tls-ciphers"),
                reader.words("tls-ciphersuites", ":"),
                reader.isOn("tls-prefer-server-ciphers"),
                reader.isOn("tls-session-caching"),
                Integer.parseInt(directive.apply("tls-session-cache-size")),
                Integer.parseInt(directive.apply("tls-session-cache-timeout")),
                Library.valueOf(directive.apply("tls-library").toUpperCase(Locale.ROOT)),
                nodeHost);
    }

    private record Reader(UnaryOperator<String> directive, Function<String, Path> files) {

        @Nullable
        String text(String name) {
            String text = directive.apply(name);
            return text.isEmpty() ? null : text;
        }

        @Nullable
        Path file(String name) {
            String text = text(name);
            return text == null ? null : files.apply(text);
        }

        boolean isOn(String name) {
            return directive.apply(name).equalsIgnoreCase("yes");
        }

        List<String> words(String name, String separator) {
            return Arrays.stream(directive.apply(name).split(separator, -1))
                    .filter(word -> !word.isBlank())
                    .toList();
        }

        Identity identity(String prefix) {
            return new Identity(file(prefix + "cert-file"), file(prefix + "key-file"), text(prefix + "key-file-pass"));
        }
    }
}
