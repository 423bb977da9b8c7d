package dev.vedette.wire.tls;

import dev.vedette.wire.tls.TlsSettings.ClientCertificates;
import dev.vedette.wire.tls.TlsSettings.Identity;
import dev.vedette.wire.tls.TlsSettings.Library;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The engines for one version of the certificate files.
 *
 * <p>An engine is chosen before the peer's key type is known, and BoringSSL cannot verify every type. By default, a
 * connection that verifies its peer therefore uses the JDK, unless a {@link BoringSslUpgrade} applies.
 *
 * @param outgoing null unless the settings encrypt outgoing connections
 * @param blocking the same for blocking sockets, which only the JDK supports
 * @param library describes the engine for incoming connections
 * @param server null in a process that only connects
 * @param client a separate certificate for outgoing connections, or null
 * @param names checks the servers of outgoing connections, or is null if the engine does or nothing does
 * @param notices the warnings about the settings
 */
record Engines(
        TlsEngine incoming,
        @Nullable TlsEngine outgoing,
        @Nullable JdkEngine blocking,
        BoringSslUpgrade upgrade,
        String library,
        @Nullable KeyMaterial server,
        @Nullable KeyMaterial client,
        TrustStore trust,
        @Nullable HostNameCheck names,
        List<String> notices) {

    static Engines ofServer(TlsSettings settings, @Nullable Engines previous, Executor handshakes) throws TlsException {
        JdkPolicy.beforeTlsUse();
        if (settings.caFile() == null
                && settings.caDirectory() == null
                && (settings.outgoing() || settings.clientCertificates() != ClientCertificates.NO)) {
            throw new TlsException("Either tls-ca-cert-file or tls-ca-cert-dir must be specified when tls-cluster,"
                    + " tls-replication or tls-auth-clients are enabled!");
        }
        if (settings.dhParams() != null) {
            PemFile.read(settings.dhParams(), PemFile.DH_PARAMETERS).requireDhParameters();
        }
        HandshakePolicy policy = HandshakePolicy.of(settings);
        SecurityLevel level = policy.ciphers().level();
        TrustStore trust = TrustStore.read(settings.caFile(), settings.caDirectory());
        KeyMaterial server = read(settings.own(), trust, level, previous == null ? null : previous.server);
        KeyMaterial client = settings.asClient() == null
                ? null
                : read(settings.asClient(), trust, level, previous == null ? null : previous.client);
        KeyMaterial presented = client == null ? server : client;
        PeerVerifier verifier = new PeerVerifier(() -> trust, level);
        AcceptPolicy accept = AcceptPolicy.of(settings);

        String needsJdk = whyJdk(server, presented, policy, settings);
        TlsEngine incoming = needsJdk == null
                ? BoringSslEngine.server(server, verifier, policy, accept, handshakes)
                : new JdkEngine(server, verifier, policy, accept, handshakes);
        JdkEngine blocking = settings.outgoing()
                ? new JdkEngine(presented, verifier, policy, AcceptPolicy.UNUSED, handshakes)
                : null;
        TlsEngine outgoing = settings.outgoing() && settings.library() == Library.BORINGSSL
                ? BoringSslEngine.client(presented, verifier, policy, null, handshakes)
                : blocking;
        String library = needsJdk == null ? "BoringSSL" : "the JDK, because " + needsJdk;
        BoringSslUpgrade upgrade = BoringSslUpgrade.of(server, presented, verifier, policy, settings, handshakes);
        HostNameCheck names = null;
        List<String> notices = List.of();
        if (settings.nodeHost() != null && settings.outgoing()) {
            names = new HostNameCheck(trust, List.of(server.leaf()), HostNameCheck.otherNames(System.getenv()));
            if (!names.isFor(server.leaf(), settings.nodeHost())) {
                notices = List.of(HostNameCheck.unnamedWarning(server.leaf(), settings.nodeHost()));
            }
        }
        return new Engines(incoming, outgoing, blocking, upgrade, library, server, client, trust, names, notices);
    }

    static Engines ofClient(
            @Nullable Path caFile,
            @Nullable Identity identity,
            Map<String, String> environment,
            @Nullable Engines previous,
            Executor handshakes)
            throws TlsException {
        JdkPolicy.beforeTlsUse();
        SecurityLevel level = SecurityLevel.UNRESTRICTED;
        TrustStore trust = TrustStore.read(caFile, null);
        KeyMaterial client =
                identity == null ? null : read(identity, trust, level, previous == null ? null : previous.client);
        JdkEngine engine = new JdkEngine(
                client,
                caFile == null ? systemCas(environment) : new PeerVerifier(() -> trust, level),
                HandshakePolicy.defaults(),
                AcceptPolicy.UNUSED,
                handshakes);
        HostNameCheck names = caFile == null
                ? null
                : new HostNameCheck(
                        trust,
                        client == null ? List.of() : List.of(client.leaf()),
                        HostNameCheck.otherNames(environment));
        return new Engines(
                engine, engine, engine, BoringSslUpgrade.NONE, "the JDK", null, client, trust, names, List.of());
    }

    private static TrustManager systemCas(Map<String, String> environment) throws TlsException {
        try {
            return TrustedCas.load(List.of(), environment, _ -> {}).getTrustManagers()[0];
        } catch (IOException e) {
            throw new TlsException(String.valueOf(e.getMessage()), e);
        }
    }

    private static KeyMaterial read(
            Identity identity, TrustStore trust, SecurityLevel level, @Nullable KeyMaterial previous)
            throws TlsException {
        KeyMaterial material = KeyMaterial.read(identity, trust.certificates());
        try {
            level.check(material.chain());
        } catch (CertificateException e) {
            throw new TlsException(PemFile.CERTIFICATE + material.file() + ": " + e.getMessage(), e);
        }
        return material.checkedAgainst(previous);
    }

    /** Returns why incoming connections need the JDK's engine, or null if BoringSSL serves them. */
    private static @Nullable String whyJdk(
            KeyMaterial server, KeyMaterial presented, HandshakePolicy policy, TlsSettings settings)
            throws TlsException {
        return switch (settings.library()) {
            case JDK -> "tls-library is jdk";
            case AUTO ->
                settings.clientCertificates() == ClientCertificates.NO
                        ? BoringSslEngine.limitation(server, policy, settings)
                        : "BoringSSL cannot verify every type of client key (see tls-library)";
            case BORINGSSL -> {
                for (KeyMaterial material : List.of(server, presented)) {
                    String limitation = BoringSslEngine.limitation(material, policy, settings);
                    if (limitation != null) {
                        throw new TlsException("tls-library is boringssl, but " + limitation);
                    }
                }
                yield null;
            }
        };
    }

    List<CertificateInfo> certificates() {
        List<CertificateInfo> all = new ArrayList<>();
        if (server != null) {
            all.add(CertificateInfo.of("server", server.leaf()));
        }
        if (client != null) {
            all.add(CertificateInfo.of("client", client.leaf()));
        }
        CertificateInfo.earliest("ca", trust.certificates()).ifPresent(all::add);
        return all;
    }

    List<String> warnings() {
        Stream<String> invalid = Stream.of(server, client)
                .filter(Objects::nonNull)
                .flatMap(material -> Stream.ofNullable(material.validityProblem()));
        return Stream.of(invalid, trust.warnings().stream(), notices.stream())
                .flatMap(lines -> lines)
                .toList();
    }
}
