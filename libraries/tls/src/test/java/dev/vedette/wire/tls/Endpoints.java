package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Creates {@link Encryption} from directives, for the files server.crt, client.crt, their keys and ca.crt in a directory. */
record Endpoints(Path directory, String library) {

    private static final Map<String, String> DEFAULTS = Map.of(
            "tls-auth-clients", "yes",
            "tls-session-caching", "yes",
            "tls-session-cache-size", "20480",
            "tls-session-cache-timeout", "300",
            "tls-replication", "yes",
            "tls-cert-file", "server.crt",
            "tls-key-file", "server.key",
            "tls-ca-cert-file", "ca.crt");

    Encryption server(String... namesAndValues) throws TlsException {
        return create(new HashMap<>(Map.of("tls-library", library)), namesAndValues);
    }

    /** Uses the JDK's engine, which can offer every cipher. */
    Encryption client(String... namesAndValues) throws TlsException {
        Map<String, String> own =
                Map.of("tls-library", "jdk", "tls-cert-file", "client.crt", "tls-key-file", "client.key");
        return create(new HashMap<>(own), namesAndValues);
    }

    Encryption node(String host) throws TlsException {
        Map<String, String> directives = new HashMap<>(DEFAULTS);
        directives.put("tls-library", library);
        return Encryption.of(
                TlsSettings.of(name -> directives.getOrDefault(name, ""), directory::resolve, host), Runnable::run);
    }

    /** Presents NAME.crt. */
    Encryption clientAs(String name) throws TlsException {
        return client("tls-cert-file", name + ".crt", "tls-key-file", name + ".key");
    }

    /** Has no certificate, and does not check the server's name. */
    Encryption anonymousClient() throws TlsException {
        return Encryption.ofClient(
                directory.resolve("ca.crt"), null, Map.of("VEDETTE_TLS_PEER_NAMES", "*"), Runnable::run);
    }

    /** Returns the error for settings that must be refused, with paths relative to the directory. */
    String refusal(String... namesAndValues) {
        TlsException refused = assertThrows(TlsException.class, () -> server(namesAndValues));
        return String.valueOf(refused.getMessage()).replace(directory + "/", "");
    }

    private Encryption create(Map<String, String> directives, String... namesAndValues) throws TlsException {
        DEFAULTS.forEach(directives::putIfAbsent);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            directives.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return Encryption.of(
                TlsSettings.of(name -> directives.getOrDefault(name, ""), directory::resolve), Runnable::run);
    }
}
