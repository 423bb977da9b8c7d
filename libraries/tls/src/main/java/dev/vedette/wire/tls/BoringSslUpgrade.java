package dev.vedette.wire.tls;

import dev.vedette.wire.tls.TlsSettings.Library;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.interfaces.ECKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lets a sentinel's connections use BoringSSL at both ends under {@code tls-library auto}. Sentinels open many
 * connections at once, and the JDK's handshakes cost much more CPU time.
 *
 * <p>BoringSSL cannot verify every key type. A client whose key it can verify says so with the ALPN protocol {@value
 * #PROTOCOL}, and the server then selects BoringSSL. The client cannot know the server's key type, so it uses the JDK
 * after a failed handshake. Both engines enforce the same settings, so a false claim only fails the handshake.
 *
 * @param incoming null if the server's key or the settings need the JDK
 * @param outgoing null if the client's key or the settings need the JDK
 * @param failedPeers the addresses with which a BoringSSL handshake has failed
 */
record BoringSslUpgrade(
        @Nullable TlsEngine incoming, @Nullable TlsEngine outgoing, Set<SocketAddress> failedPeers) {

    static final String PROTOCOL = "vedette-common-key";
    static final BoringSslUpgrade NONE = new BoringSslUpgrade(null, null, Set.of());

    /** Beyond this number of failed peers, all connections use the JDK. */
    private static final int FAILED_PEERS_MAX = 1024;

    private static final byte[] PROTOCOL_BYTES = PROTOCOL.getBytes(StandardCharsets.US_ASCII);

    static BoringSslUpgrade of(
            KeyMaterial server,
            KeyMaterial presented,
            PeerVerifier verifier,
            HandshakePolicy policy,
            TlsSettings settings,
            Executor handshakes)
            throws TlsException {
        if (settings.library() != Library.AUTO) {
            return NONE;
        }
        boolean accepts = settings.clientCertificates() != TlsSettings.ClientCertificates.NO
                && BoringSslEngine.limitation(server, policy, settings) == null;
        boolean connects = settings.outgoing()
                && isCommon(presented)
                && BoringSslEngine.limitation(presented, policy, settings) == null;
        return new BoringSslUpgrade(
                accepts
                        ? BoringSslEngine.server(server, verifier, policy, AcceptPolicy.of(settings), handshakes)
                        : null,
                connects ? BoringSslEngine.client(presented, verifier, policy, PROTOCOL, handshakes) : null,
                ConcurrentHashMap.newKeySet());
    }

    private static boolean isCommon(KeyMaterial identity) {
        return identity.key() instanceof ECKey key
                ? key.getParams().getCurve().getField().getFieldSize() <= 384
                : identity.key().getAlgorithm().equals("RSA");
    }

    /** Returns the engine for a connection to the peer, or null if it must use the JDK. */
    @Nullable
    TlsEngine towards(SocketAddress peer, @Nullable String serverName) {
        boolean sendsSni = serverName == null || !serverName.contains("_");
        return sendsSni && failedPeers.size() < FAILED_PEERS_MAX && !failedPeers.contains(peer) ? outgoing : null;
    }

    /** Runs a task if a connection's first bytes name {@value #PROTOCOL}, before later handlers read them. */
    static final class Detector extends ChannelInboundHandlerAdapter {
        static final String NAME = "tls-upgrade";

        private final Runnable upgrade;

        Detector(Runnable upgrade) {
            this.upgrade = upgrade;
        }

        /** A ClientHello that arrives in pieces may be missed, which leaves the connection with the JDK. */
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes
                    && ByteBufUtil.indexOf(Unpooled.wrappedBuffer(PROTOCOL_BYTES), bytes) >= 0) {
                upgrade.run();
            }
            context.pipeline().remove(this);
            context.fireChannelRead(message);
        }
    }
}
