package dev.vedette.wire.tls;

import dev.vedette.net.HostPort;
import dev.vedette.net.VertxInternals;
import dev.vedette.wire.tls.TlsSettings.Identity;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.PromiseNotifier;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to incoming and outgoing connections. {@link #reload} and {@link #reconfigure} apply to new
 * connections and leave established ones alone. A peer's certificate must be signed by a configured CA. Clients and nodes
 * also apply {@link HostNameCheck}; as in Redis, a plain server or sentinel does not. Thread-safe.
 */
public final class Encryption implements Reloadable {

    private static final String HANDLER = "tls";

    /** Keeps handshake computations and scans of the CA directory off the event loops. Idle threads exit. */
    private static final class Handshakes {
        static final Executor POOL = create();

        private static Executor create() {
            int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
            ThreadPoolExecutor pool = new ThreadPoolExecutor(
                    threads,
                    threads,
                    10,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().name("vedette-tls-", 0).daemon().factory());
            pool.allowCoreThreadTimeOut(true);
            return pool;
        }
    }

    private volatile LoadedFiles<Engines> engines;
    private volatile @Nullable Reloader onConnect;

    private Encryption(LoadedFiles<Engines> engines) {
        this.engines = engines;
    }

    /** Creates the encryption of a server or sentinel. Reads files and may load a library. */
    public static Encryption of(TlsSettings settings) throws TlsException {
        return of(settings, Handshakes.POOL);
    }

    static Encryption of(TlsSettings settings, Executor handshakes) throws TlsException {
        Identity own = settings.own();
        Identity client = settings.asClient() == null ? own : settings.asClient();
        return new Encryption(new LoadedFiles<>(
                previous -> Engines.ofServer(settings, previous, handshakes),
                own.certificate(),
                own.key(),
                client.certificate(),
                client.key(),
                settings.caFile()));
    }

    /** Switches to other settings, and reads their files. After an exception, the previous ones stay in use. */
    public void reconfigure(TlsSettings settings) throws TlsException {
        engines = of(settings).engines;
    }

    /**
     * Creates encryption for outgoing connections only.
     *
     * @param caFile the CAs for verifying servers; null for the {@linkplain TrustedCas system's CAs}
     * @param identity the client certificate, or null
     */
    public static Encryption ofClient(@Nullable Path caFile, @Nullable Identity identity) throws TlsException {
        return ofClient(caFile, identity, System.getenv(), Handshakes.POOL);
    }

    static Encryption ofClient(
            @Nullable Path caFile, @Nullable Identity identity, Map<String, String> environment, Executor handshakes)
            throws TlsException {
        return new Encryption(new LoadedFiles<>(
                previous -> Engines.ofClient(caFile, identity, environment, previous, handshakes),
                caFile,
                identity == null ? null : identity.certificate(),
                identity == null ? null : identity.key()));
    }

    /**
     * Makes outgoing connections check the files first, at most once per second. A client then follows the rotation of a CA or of its
     * certificate at any pace, and reads nothing while it is idle.
     *
     * @param log receives the outcomes, unless it is null
     */
    public Encryption reloadOnConnect(System.@Nullable Logger log) {
        onConnect = new Reloader(log);
        return this;
    }

    /** Applies {@link #reloadOnConnect} on another thread. The future never fails, and completes on the caller's context. */
    public static Future<Void> beforeConnect(@Nullable Encryption encryption, Vertx vertx) {
        return encryption == null || encryption.dueReloader() == null
                ? Future.succeededFuture()
                : Future.fromCompletionStage(
                        CompletableFuture.runAsync(encryption::reloadIfDue, Handshakes.POOL),
                        vertx.getOrCreateContext());
    }

    private @Nullable Reloader dueReloader() {
        Reloader reloader = onConnect;
        return reloader == null || reloader.hasCheckedRecently() ? null : reloader;
    }

    /** Blocks. */
    void reloadIfDue() {
        Reloader reloader = dueReloader();
        if (reloader != null) {
            reloader.reload(this);
        }
    }

    /** Names the TLS library of incoming connections, and why it was chosen, for the log. */
    public String library() {
        return engines.current().library();
    }

    @Override
    public boolean reload() throws TlsException {
        return engines.reload();
    }

    @Override
    public List<CertificateInfo> certificates() {
        return engines.current().certificates();
    }

    @Override
    public List<String> warnings() {
        return engines.current().warnings();
    }

    /**
     * Starts the server side of a handshake on a newly accepted channel. Its other handlers read and write plain text.
     *
     * @return the result of the handshake; on failure the connection is closed
     */
    public io.netty.util.concurrent.Future<Channel> accept(Channel accepted) {
        Engines current = engines.current();
        ChannelPipeline pipeline = accepted.pipeline();
        io.netty.util.concurrent.Future<Channel> first =
                install(pipeline, current.incoming().serverHandler(accepted.alloc()));
        TlsEngine faster = current.upgrade().incoming();
        if (faster == null) {
            return first;
        }
        // The JDK's handler is installed from the start, so that nothing can be written in plain text.
        io.netty.util.concurrent.Promise<Channel> result = accepted.eventLoop().newPromise();
        PromiseNotifier<Channel, io.netty.util.concurrent.Future<Channel>> notifier = new PromiseNotifier<>(result);
        first.addListener(notifier);
        pipeline.addFirst(BoringSslUpgrade.Detector.NAME, new BoringSslUpgrade.Detector(() -> {
            if (first.isDone()) {
                return;
            }
            SslHandler handler = faster.serverHandler(accepted.alloc());
            first.removeListener(notifier);
            handler.handshakeFuture().addListener(notifier);
            pipeline.remove(PeerEnd.NAME); // It would close the channel when the first handler is removed.
            pipeline.replace(HANDLER, HANDLER, handler);
            pipeline.addAfter(HANDLER, PeerEnd.NAME, new PeerEnd());
        }));
        return result;
    }

    /**
     * Runs the client side of a handshake on a newly opened socket, and closes the socket on failure.
     *
     * @param encryption null leaves the connection in plain text
     * @param host the configured host; sent as SNI unless it is an IP address
     */
    public static Future<NetSocket> secure(@Nullable Encryption encryption, NetSocket opened, String host) {
        return secure(encryption, opened, host, false);
    }

    /**
     * Like {@link #secure}, for a caller that reconnects after a failure. The handshake is usually cheaper, but the first
     * one with a peer may fail where the next succeeds; see {@link BoringSslUpgrade}.
     */
    public static Future<NetSocket> secureWithRetries(@Nullable Encryption encryption, NetSocket opened, String host) {
        return secure(encryption, opened, host, true);
    }

    private static Future<NetSocket> secure(
            @Nullable Encryption encryption, NetSocket opened, String host, boolean retries) {
        if (encryption == null) {
            return Future.succeededFuture(opened);
        }
        Context context = Vertx.currentContext();
        Promise<NetSocket> encrypted = context == null ? Promise.promise() : VertxInternals.promise(context);
        Channel channel = VertxInternals.channel(opened);
        opened.exceptionHandler(failure -> {}); // The future reports it.
        encryption.connect(channel, host, retries).addListener(handshake -> {
            if (handshake.isSuccess()) {
                encrypted.complete(opened);
            } else {
                opened.close();
                encrypted.fail(new TlsException("TLS: " + reason(handshake.cause()), handshake.cause()));
            }
        });
        return encrypted.future();
    }

    io.netty.util.concurrent.Future<Channel> connect(Channel opened, String host, boolean retries) {
        Engines current = engines.current();
        HostNameCheck names = current.names();
        io.netty.util.concurrent.Future<Channel> handshake = startHandshake(current, opened, host, retries);
        if (names == null) {
            return handshake;
        }
        SSLEngine engine = opened.pipeline().get(SslHandler.class).engine();
        io.netty.util.concurrent.Promise<Channel> checked = opened.eventLoop().newPromise();
        handshake.addListener(_ -> {
            if (!handshake.isSuccess()) {
                checked.setFailure(handshake.cause());
                return;
            }
            try {
                names.verify(engine.getSession(), host);
                checked.setSuccess(opened);
            } catch (TlsException refused) {
                checked.setFailure(refused);
            }
        });
        return checked;
    }

    private io.netty.util.concurrent.Future<Channel> startHandshake(
            Engines current, Channel opened, String host, boolean retries) {
        String name = serverName(host);
        SocketAddress peer = opened.remoteAddress();
        TlsEngine faster = retries && peer != null ? current.upgrade().towards(peer, name) : null;
        if (faster == null) {
            return install(opened.pipeline(), outgoing().clientHandler(opened.alloc(), host));
        }
        return install(opened.pipeline(), faster.clientHandler(opened.alloc(), host))
                .addListener(handshake -> {
                    if (!handshake.isSuccess()) {
                        current.upgrade().failedPeers().add(peer);
                    }
                });
    }

    @Nullable
    HostNameCheck names() {
        return engines.current().names();
    }

    TlsEngine outgoing() {
        return Objects.requireNonNull(engines.current().outgoing(), "outgoing TLS is not configured");
    }

    JdkEngine blocking() {
        return Objects.requireNonNull(engines.current().blocking(), "outgoing TLS is not configured");
    }

    /** RFC 6066 forbids IP addresses and a trailing dot in SNI. */
    static @Nullable String serverName(String host) {
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        return name.isEmpty() || HostPort.isIp(name) ? null : name;
    }

    private static io.netty.util.concurrent.Future<Channel> install(ChannelPipeline pipeline, SslHandler handler) {
        pipeline.addFirst(PeerEnd.NAME, new PeerEnd());
        pipeline.addFirst(HANDLER, handler);
        return handler.handshakeFuture();
    }

    /** Returns the message of the root cause of a failure. */
    public static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? "the connection was closed" : cause.getMessage();
    }

    /**
     * Returns whether a handshake has failed only because the peer has left, as a port probe does or a client that exits. Both TLS
     * libraries report the alert for that only in their text. BoringSSL takes an unencrypted alert for a truncated record.
     */
    public static boolean isAbandoned(Throwable handshakeFailure) {
        return handshakeFailure instanceof ClosedChannelException
                || reason(handshakeFailure).matches("(?is).*(user_cancell?ed|BAD_PACKET_LENGTH).*");
    }

    /**
     * Closes an encrypted connection immediately. A normal close would queue close_notify behind all unsent data. Must be
     * called on the channel's event loop.
     *
     * @return false if the connection is not encrypted; the caller must then close it
     */
    public static boolean closeNow(Channel channel) {
        ChannelHandlerContext handler = channel.pipeline().context(SslHandler.class);
        if (handler != null) {
            handler.close();
        }
        return handler != null;
    }
}
