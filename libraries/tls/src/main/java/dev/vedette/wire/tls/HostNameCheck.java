package dev.vedette.wire.tls;

import dev.vedette.net.HostPort;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Checks that a server's certificate, which a configured CA has signed, belongs to the host that was dialed. It runs after the handshake and
 * before any data is sent, so it also covers both TLS libraries and resumed sessions. Thread-safe.
 *
 * @param own this process's certificates. A deployment may share one among all its hosts
 * @param otherNames the names that any server may have instead of its host's
 */
record HostNameCheck(TrustStore trust, List<X509Certificate> own, List<String> otherNames) {

    private static final String VARIABLE = "VEDETTE_TLS_PEER_NAMES";
    private static final String ANY = "*";

    /** The tags of a DNS name and an IP address among the subject alternative names (RFC 5280). */
    private static final Set<Integer> HOST_TAGS = Set.of(2, 7);

    private static final List<String> LOCALHOST = List.of("localhost", "127.0.0.1", "::1");

    static List<String> otherNames(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault(VARIABLE, "").split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the warning for a node whose own certificate would fail the check. */
    static String unnamedWarning(X509Certificate certificate, String host) {
        return "This node's " + Chains.describe(certificate) + " does not name " + host
                + ", so only nodes with the same certificate accept it. Reissue the certificates for the hosts in --peers,"
                + " or list their names in " + VARIABLE + ".";
    }

    /** Throws unless the server of this completed handshake may act as the host. */
    void verify(SSLSession session, String host) throws TlsException {
        X509Certificate server;
        try {
            // BoringSSL's certificate objects would use the JDK's strict parser.
            server = LenientCertificates.parse(session.getPeerCertificates()[0].getEncoded());
        } catch (SSLPeerUnverifiedException | CertificateException e) {
            throw new TlsException("cannot read the server's certificate", e);
        }
        List<String> names = hostsOf(server);
        boolean accepted = isFor(server, host)
                || ((HostPort.isLoopback(host) || LOCALHOST.contains(host))
                        && names.stream().noneMatch(HostNameCheck::isFullName))
                || trust.certificates().contains(server)
                || own.stream().anyMatch(mine -> hasSameIdentity(mine, server));
        if (!accepted) {
            throw new TlsException(Chains.describe(server) + " is for "
                    + (names.isEmpty() ? "no host" : Chains.printable(String.join(", ", names))) + ", not for " + host
                    + "; connect by a name in it, reissue it, or list its name in " + VARIABLE);
        }
    }

    /** Returns whether the certificate names the host, or one of the other names. */
    boolean isFor(X509Certificate certificate, String host) {
        List<String> names = hostsOf(certificate);
        return otherNames.contains(ANY)
                || Stream.concat(Stream.of(host), otherNames.stream())
                        .map(HostNameCheck::normalized)
                        .flatMap(wanted -> LOCALHOST.contains(wanted) ? LOCALHOST.stream() : Stream.of(wanted))
                        .anyMatch(wanted -> names.stream().anyMatch(name -> matches(name, wanted)));
    }

    /** Redis's scripts issue certificates for a label such as "server". On loopback, no other host can present one. */
    private static boolean isFullName(String name) {
        return name.contains(".") || name.contains(":") || LOCALHOST.contains(name);
    }

    /** As in RFC 9525, a wildcard stands for exactly the first label of a DNS name. */
    private static boolean matches(String name, String host) {
        int dot = host.indexOf('.');
        return name.equals(host) || (dot > 0 && !HostPort.isIp(host) && name.equals("*" + host.substring(dot)));
    }

    /** Also holds for a renewed certificate, which the hosts install at different times. */
    private static boolean hasSameIdentity(X509Certificate one, X509Certificate other) {
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
                && Set.copyOf(hostsOf(one)).equals(Set.copyOf(hostsOf(other)));
    }

    /** Returns the alternative DNS names and IP addresses or, without any, the common name. */
    private static List<String> hostsOf(X509Certificate certificate) {
        try {
            Collection<List<?>> alternatives =
                    Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
            List<String> hosts = alternatives.stream()
                    .filter(name -> HOST_TAGS.contains((Integer) name.getFirst()))
                    .map(name -> normalized((String) name.get(1)))
                    .toList();
            return !hosts.isEmpty()
                    ? hosts
                    : PeerNames.commonName(certificate).stream()
                            .map(HostNameCheck::normalized)
                            .toList();
        } catch (CertificateParsingException | NamingException unreadable) {
            return List.of("an unreadable name");
        }
    }

    private static String normalized(String host) {
        return HostPort.canonical(host).toLowerCase(Locale.ROOT).replaceFirst("(%.*|\\.)$", "");
    }
}
