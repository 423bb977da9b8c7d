package dev.vedette.wire.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * TLS by BoringSSL, through Netty. It is faster than the JDK's engine, but cannot apply every setting (see {@link
 * #limitation}) and cannot verify peers that have P-521, EdDSA or RSA-PSS keys.
 */
final class BoringSslEngine implements TlsEngine {

    private final SslContext context;
    private final boolean preferServerCiphers;
    private final Executor handshakes;

    private BoringSslEngine(SslContext context, boolean preferServerCiphers, Executor handshakes) {
        this.context = context;
        this.preferServerCiphers = preferServerCiphers;
        this.handshakes = handshakes;
    }

    /** Returns why BoringSSL cannot be used with this key and these settings, or null if it can. May load the library. */
    static @Nullable String limitation(KeyMaterial identity, HandshakePolicy policy, TlsSettings settings) {
        String algorithm = identity.key().getAlgorithm();
        if (!algorithm.equals("RSA") && !algorithm.equals("EC")) {
            return "BoringSSL does not support the " + algorithm + " key of " + identity.file();
        }
        if (!policy.suites().containsAll(HandshakePolicy.ALL_SUITES)
                || settings.preferServerCiphers() && !settings.suites().isEmpty()) {
            return "BoringSSL cannot apply tls-ciphersuites";
        }
        if (!OpenSsl.isAvailable()) {
            return "BoringSSL failed to load (" + Encryption.reason(OpenSsl.unavailabilityCause()) + ")";
        }
        CipherList ciphers = policy.ciphers();
        List<Cipher> required =
                ciphers.enabled().stream().anyMatch(BoringSslEngine::supports) ? ciphers.named() : ciphers.enabled();
        return required.stream()
                .filter(cipher -> !supports(cipher))
                .findFirst()
                .map(cipher -> "BoringSSL does not support the cipher " + cipher.openSslName())
                .orElse(null);
    }

    private static boolean supports(Cipher cipher) {
        return OpenSsl.isCipherSuiteAvailable(cipher.ianaName());
    }

    /** @param handshakes runs certificate verification */
    static BoringSslEngine server(
            KeyMaterial identity,
            PeerVerifier verifier,
            HandshakePolicy policy,
            AcceptPolicy accept,
            Executor handshakes)
            throws TlsException {
        ClientAuth clientAuth = switch (accept.clientCertificates()) {
            case NO -> ClientAuth.NONE;
            case OPTIONAL -> ClientAuth.OPTIONAL;
            case YES -> ClientAuth.REQUIRE;
        };
        SslContext context =
                build(SslContextBuilder.forServer(keys(identity)).clientAuth(clientAuth), verifier, policy);
        OpenSslSessionContext sessions = (OpenSslSessionContext) context.sessionContext();
        sessions.setSessionCacheEnabled(accept.resumesSessions());
        sessions.setSessionCacheSize(accept.resumesSessions() ? accept.sessionCacheSize() : 1);
        sessions.setSessionTimeout(accept.resumesSessions() ? accept.sessionSeconds() : 1);
        return new BoringSslEngine(context, accept.preferServerCiphers(), handshakes);
    }

    /** @param protocol offered by ALPN, or null; the server need not select it */
    static BoringSslEngine client(
            KeyMaterial identity,
            PeerVerifier verifier,
            HandshakePolicy policy,
            @Nullable String protocol,
            Executor handshakes)
            throws TlsException {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .endpointIdentificationAlgorithm(null)
                .keyManager(keys(identity));
        if (protocol != null) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    protocol));
        }
        return new BoringSslEngine(build(builder, verifier, policy), false, handshakes);
    }

    /** Caches the native form of the key, which Netty would otherwise create for every handshake. */
    private static KeyManagerFactory keys(KeyMaterial identity) {
        return new OpenSslCachingX509KeyManagerFactory(new ConfiguredKey(() -> identity).factory());
    }

    private static SslContext build(SslContextBuilder builder, PeerVerifier verifier, HandshakePolicy policy)
            throws TlsException {
        try {
            return builder.sslProvider(SslProvider.OPENSSL)
                    .trustManager(verifier)
                    .protocols(policy.protocols())
                    .ciphers(policy.cipherSuites().stream()
                            .filter(OpenSsl::isCipherSuiteAvailable)
                            .toList())
                    .build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new TlsException("Failed to configure TLS: " + e.getMessage(), e);
        }
    }

    @Override
    public SslHandler serverHandler(ByteBufAllocator allocator) {
        SslHandler handler = context.newHandler(allocator, handshakes);
        SSLParameters parameters = handler.engine().getSSLParameters();
        if (parameters.getUseCipherSuitesOrder() != preferServerCiphers) {
            parameters.setUseCipherSuitesOrder(preferServerCiphers);
            apply(parameters, handler);
        }
        return handler;
    }

    @Override
    public SslHandler clientHandler(ByteBufAllocator allocator, String host) {
        String serverName = Encryption.serverName(host);
        SslHandler handler = context.newHandler(allocator, handshakes);
        if (serverName != null) {
            SSLParameters parameters = handler.engine().getSSLParameters();
            try {
                parameters.setServerNames(List.of(new SNIHostName(serverName)));
            } catch (IllegalArgumentException notADnsName) {
                return handler;
            }
            apply(parameters, handler);
        }
        return handler;
    }

    /** Leaves the context's ciphers and protocols in force: Netty's round trip through JSSE names can change them. */
    private static void apply(SSLParameters parameters, SslHandler handler) {
        parameters.setCipherSuites(null);
        parameters.setProtocols(null);
        handler.engine().setSSLParameters(parameters);
    }
}
