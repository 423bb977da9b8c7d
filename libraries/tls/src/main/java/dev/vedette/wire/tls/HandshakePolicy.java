package dev.vedette.wire.tls;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The protocol versions and ciphers that incoming and outgoing connections may negotiate.
 *
 * @param protocols by their JSSE names
 * @param suites the TLS 1.3 cipher suites, in order of preference
 */
record HandshakePolicy(List<String> protocols, CipherList ciphers, List<String> suites) {

    /** The TLS 1.3 suites that both engines implement, in OpenSSL's order. */
    static final List<String> ALL_SUITES =
            List.of("TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256");

    private static final List<String> ALL_PROTOCOLS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");
    private static final List<String> DEFAULT_PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

    static HandshakePolicy defaults() throws TlsException {
        return new HandshakePolicy(DEFAULT_PROTOCOLS, CipherList.parse(null), ALL_SUITES);
    }

    static HandshakePolicy of(TlsSettings settings) throws TlsException {
        return new HandshakePolicy(
                protocols(settings.protocols()), CipherList.parse(settings.ciphers()), suites(settings.suites()));
    }

    private static List<String> protocols(List<String> named) throws TlsException {
        if (!named.stream().allMatch(name -> ALL_PROTOCOLS.stream().anyMatch(name::equalsIgnoreCase))) {
            throw new TlsException("Invalid tls-protocols specified. Use a combination of 'TLSv1', 'TLSv1.1',"
                    + " 'TLSv1.2' and 'TLSv1.3'.");
        }
        return named.isEmpty()
                ? DEFAULT_PROTOCOLS
                : ALL_PROTOCOLS.stream()
                        .filter(protocol -> named.stream().anyMatch(protocol::equalsIgnoreCase))
                        .toList();
    }

    /** Skips unknown names, as OpenSSL does, provided that one suite remains. */
    private static List<String> suites(List<String> named) throws TlsException {
        if (named.isEmpty()) {
            return ALL_SUITES;
        }
        List<String> known = named.stream()
                .map(name -> name.strip().toUpperCase(Locale.ROOT))
                .filter(ALL_SUITES::contains)
                .distinct()
                .toList();
        if (known.isEmpty()) {
            throw new TlsException("Failed to configure ciphersuites: " + String.join(":", named)
                    + ": the supported suites are " + String.join(", ", ALL_SUITES));
        }
        return known;
    }

    /** Returns the IANA names of all allowed suites and ciphers, in order of preference. */
    List<String> cipherSuites() {
        return Stream.concat(suites.stream(), ciphers.enabled().stream().map(Cipher::ianaName))
                .toList();
    }
}
