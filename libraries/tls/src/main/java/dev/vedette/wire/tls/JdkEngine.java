package dev.vedette.wire.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.StandardConstants;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS by the JDK's JSSE provider. Supports every key type and setting, but needs more CPU than BoringSSL. */
final class JdkEngine implements TlsEngine {

    /** The longest session lifetime that TLS 1.3 allows. */
    private static final int MAX_SESSION_SECONDS = 7 * 24 * 3600;

    private final KeyManager[] keys;
    private final TrustManager[] trust;
    private final String[] protocols;
    private final String[] cipherSuites;
    private final AcceptPolicy accept;
    private final Executor handshakes;
    private final SSLContext shared;

    /** @param handshakes runs the key exchange and certificate verification */
    JdkEngine(
            @Nullable KeyMaterial identity,
            TrustManager verifier,
            HandshakePolicy policy,
            AcceptPolicy accept,
            Executor handshakes)
            throws TlsException {
        LenientCertificates.register();
        this.keys = identity == null ? new KeyManager[0] : new KeyManager[] {new ConfiguredKey(() -> identity)};
        this.trust = new TrustManager[] {verifier};
        this.accept = accept;
        this.handshakes = handshakes;
        this.shared = newContext(keys, trust);
        shared.getServerSessionContext().setSessionCacheSize(accept.sessionCacheSize());
        shared.getServerSessionContext().setSessionTimeout(Math.min(accept.sessionSeconds(), MAX_SESSION_SECONDS));

        SSLParameters permitted = shared.getDefaultSSLParameters();
        this.protocols = permitted("tls-protocols", policy.protocols(), permitted.getProtocols());
        List<String> ciphers =
                policy.ciphers().enabled().stream().map(Cipher::ianaName).toList();
        permitted("tls-ciphers", ciphers, permitted.getCipherSuites());
        this.cipherSuites = permitted("tls-ciphersuites", policy.cipherSuites(), permitted.getCipherSuites());
    }

    /** Returns the wanted names that the JVM's security policy permits; fails if there is none. */
    private static String[] permitted(String directive, List<String> wanted, String[] permitted) throws TlsException {
        String[] both =
                wanted.stream().filter(Arrays.asList(permitted)::contains).toArray(String[]::new);
        if (both.length == 0) {
            throw new TlsException("Failed to configure " + directive
                    + ": the JVM's jdk.tls.disabledAlgorithms forbids " + String.join(", ", wanted));
        }
        return both;
    }

    private static SSLContext newContext(KeyManager[] keys, TrustManager[] trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK supports TLS", e);
        }
    }

    @Override
    public SslHandler serverHandler(ByteBufAllocator allocator) {
        // JSSE has no switch for resumption. Its cache and ticket keys belong to the context, so a new one resumes
        // nothing.
        SSLEngine engine = (accept.resumesSessions() ? shared : newContext(keys, trust)).createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = new SSLParameters(cipherSuites, protocols);
        parameters.setUseCipherSuitesOrder(accept.preferServerCiphers());
        switch (accept.clientCertificates()) {
            case YES -> parameters.setNeedClientAuth(true);
            case OPTIONAL -> parameters.setWantClientAuth(true);
            case NO -> {}
        }
        engine.setSSLParameters(parameters);
        return new SslHandler(engine, handshakes);
    }

    @Override
    public SslHandler clientHandler(ByteBufAllocator allocator, String host) {
        SSLEngine engine = checksHostName() ? shared.createSSLEngine(host, -1) : shared.createSSLEngine();
        engine.setUseClientMode(true);
        engine.setSSLParameters(clientParameters(host));
        return new SslHandler(engine, handshakes);
    }

    /** Layers TLS over a connected socket, without starting the handshake. */
    SSLSocket clientSocket(Socket plain, String host) throws IOException {
        SSLSocket socket = (SSLSocket) shared.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
        socket.setSSLParameters(clientParameters(host));
        return socket;
    }

    /** With the system's CAs, the JDK checks the name. With configured ones, {@link HostNameCheck} has more rules. */
    private boolean checksHostName() {
        return !(trust[0] instanceof PeerVerifier);
    }

    private SSLParameters clientParameters(String host) {
        SSLParameters parameters = new SSLParameters(cipherSuites, protocols);
        if (checksHostName()) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        String serverName = Encryption.serverName(host);
        if (serverName != null) {
            // SNIHostName would reject underscores, which are common in container names.
            byte[] name = serverName.getBytes(StandardCharsets.ISO_8859_1);
            parameters.setServerNames(List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, name) {}));
        }
        return parameters;
    }
}
