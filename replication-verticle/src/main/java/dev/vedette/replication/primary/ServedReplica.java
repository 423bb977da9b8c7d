package dev.vedette.replication.primary;

import dev.vedette.bus.local.ReplicaSocket;
import dev.vedette.bus.local.ToReplication.ReplicaLink;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.net.VertxInternals;
import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.bus.TrafficCounter;
import dev.vedette.wire.rdb.BundledModule;
import dev.vedette.wire.rdb.Requirement;
import dev.vedette.wire.rdb.ServerVersion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The master's side of one replica link: the socket, the stream position and the acknowledged offsets. */
final class ServedReplica {

    /**
     * The replica's synchronization state.
     *
     * <pre>
     *   state      | meaning                                                  | next
     *   -----------+----------------------------------------------------------+-----------------------------------
     *   WAIT_START | waiting for a snapshot to start                          | STREAMED, WAIT_FILE, ONLINE, GONE
     *   STREAMED   | receiving a diskless snapshot                            | WAIT_ACK, ONLINE, GONE
     *   WAIT_FILE  | waiting for the snapshot to be written to a file         | SEND_FILE, GONE
     *   SEND_FILE  | receiving that file                                      | ONLINE, GONE
     *   WAIT_ACK   | diskless snapshot sent; the stream starts after an ACK   | ONLINE, GONE
     *   ONLINE     | receiving the stream; a partial resync starts here       | GONE
     *   GONE       | disconnected                                             |
     * </pre>
     */
    enum State {
        WAIT_START,
        STREAMED,
        WAIT_FILE,
        SEND_FILE,
        WAIT_ACK,
        ONLINE,
        GONE;

        private Set<State> next() {
            return switch (this) {
                case WAIT_START -> Set.of(STREAMED, WAIT_FILE, ONLINE, GONE);
                case STREAMED -> Set.of(WAIT_ACK, ONLINE, GONE);
                case WAIT_FILE -> Set.of(SEND_FILE, GONE);
                case SEND_FILE, WAIT_ACK -> Set.of(ONLINE, GONE);
                case ONLINE -> Set.of(GONE);
                case GONE -> Set.of();
            };
        }

        /** Returns {@code next}, or throws if the transition is invalid. */
        State to(State next) {
            if (!next().contains(next)) {
                throw new IllegalStateException("a replica cannot go from " + this + " to " + next);
            }
            return next;
        }

        /** Returns true once the replica has been sent the dataset. INFO then shows it as online. */
        boolean hasData() {
            return this == WAIT_ACK || this == ONLINE;
        }

        /** Returns the state shown in INFO replication. */
        ReplicaStatus status() {
            return switch (this) {
                case WAIT_START, STREAMED, WAIT_FILE, GONE -> ReplicaStatus.WAIT_BGSAVE;
                case SEND_FILE -> ReplicaStatus.SEND_BULK;
                case WAIT_ACK, ONLINE -> ReplicaStatus.ONLINE;
            };
        }
    }

    final ReplicaLink link;
    final String name;
    final ReplicaInput input = new ReplicaInput();
    final ConfirmationRequests confirmations = new ConfirmationRequests();
    private State state = State.WAIT_START;
    /** The replica's position in the backlog; null until its snapshot point or resync offset is known. */
    Backlog.@Nullable Cursor cursor;
    /** The snapshot chunks whose socket writes have not completed, oldest first. */
    final Deque<SyncSnapshot.Chunk> chunks = new ArrayDeque<>();

    /** The replica's server version; null until it has been probed. */
    @Nullable
    ServerVersion version;
    /** True if the probe failed and {@link #version} is the configured assumption. */
    boolean versionAssumed;
    /** The replica's modules; null until it has been probed. */
    @Nullable
    Set<BundledModule> modules;
    /** Limits the stream to commands that the replica can apply. Created on first use. */
    @Nullable
    StreamGate gate;
    /** True while the stream is stopped at a command that the replica may not support. */
    boolean stopped;

    final long sinceMillis;
    long ackOffset;

    boolean promotable;
    /** The offset that the replica's AOF has fsynced, or -1 if it did not report one. */
    long savedOffset = -1;

    long ackMillis;
    /** When the soft output limit was first exceeded, or 0 if the replica is below the limit. */
    long softLimitSinceMillis;

    /** True while {@link StreamSender#send} is running; prevents re-entry from write callbacks. */
    boolean pumping;

    /** True if the replica has announced itself as Vedette, or is a tool. */
    private final boolean vedette;

    private final NetSocket socket;
    private final Channel channel;
    private final Context context;
    private final TrafficCounter traffic;
    /** True if the socket and the verticle share an event loop. */
    private final boolean onOneLoop;

    private long unsentBytes;
    private long unsentStreamBytes;
    private long lastSentMillis;

    @SuppressWarnings("ReferenceEquality")
    ServedReplica(ReplicaLink link, Context context, TrafficCounter traffic, long nowMillis) {
        this.link = link;
        this.socket = link.socket();
        this.channel = VertxInternals.channel(socket);
        this.context = context;
        this.traffic = traffic;
        this.onOneLoop = VertxInternals.eventLoop(context).equals(channel.eventLoop());
        // A client without a port is a tool such as redis-cli, which stores or prints everything that it receives.
        boolean tool = link.listeningPort() == 0 || link.rdbOnly();
        ServerVersion announced = link.profile().announced();
        this.version = announced == null && tool ? ServerVersion.VEDETTE : announced;
        this.vedette = ServerVersion.VEDETTE.equals(version);
        if (vedette) {
            this.modules = BundledModule.PROBED;
        }
        this.sinceMillis = nowMillis;
        this.lastSentMillis = nowMillis;
        this.name = link.host() + ":" + (link.listeningPort() == 0 ? "<unknown-replica-port>" : link.listeningPort());
    }

    /** Returns true if the replica is known to have the feature. */
    boolean meets(Requirement requirement) {
        if (requirement.module() == BundledModule.SEARCH) {
            return vedette;
        }
        if (requirement.module() != null) {
            return modules != null && modules.contains(requirement.module());
        }
        return version != null && version.meets(requirement);
    }

    /** Returns true if {@link #meets} is false only because the replica has not been probed. */
    boolean needsProbeFor(Requirement requirement) {
        // For search, the probe only supplies the version that the refusal names.
        return requirement.module() == null || requirement.module() == BundledModule.SEARCH
                ? version == null
                : modules == null;
    }

    /** Returns true if the replica is known to meet every requirement, so that its stream needs no gate. */
    boolean meetsAll() {
        return vedette;
    }

    State state() {
        return state;
    }

    void enter(State next) {
        state = state.to(next);
    }

    boolean isGone() {
        return state == State.GONE;
    }

    NetSocket socket() {
        return socket;
    }

    /** Closes the connection immediately, discarding unsent bytes. */
    void hangUp() {
        ReplicaSocket.hangUp(socket);
    }

    /** Returns the bytes queued in the channel that have not been written to the socket yet. */
    long unsentBytes() {
        return unsentBytes;
    }

    /** Returns when a write last completed or, if later, when the write queue became non-empty. */
    long lastSentMillis() {
        return lastSentMillis;
    }

    /** Returns the first stream position that this replica still needs from the backlog. */
    long neededFrom(long end) {
        Backlog.Cursor at = cursor;
        return at == null || link.rdbOnly() ? end : at.position() - unsentStreamBytes;
    }

    Future<Void> write(String line, long nowMillis) {
        return write(Unpooled.wrappedBuffer(line.getBytes(StandardCharsets.ISO_8859_1)), nowMillis);
    }

    /**
     * Writes, flushes and releases the bytes. The future completes on the verticle's context, in a later event-loop
     * iteration, once the kernel has accepted them.
     */
    Future<Void> write(ByteBuf bytes, long nowMillis) {
        Promise<Void> sent = Promise.promise();
        write(
                bytes,
                false,
                nowMillis,
                failure -> context.runOnContext(hop -> {
                    if (failure == null) {
                        sent.complete();
                    } else {
                        sent.fail(failure);
                    }
                }));
        channel.flush();
        return sent.future();
    }

    /**
     * Queues a stream slice until {@link #flush}, and releases it once it is written.
     *
     * @param then called on the verticle's context with null on success, or with the failure; it may run before this
     *     method or {@link #flush} returns
     */
    void writeStream(ByteBuf slice, long nowMillis, Consumer<@Nullable Throwable> then) {
        write(slice, true, nowMillis, then);
    }

    /** Like {@link #writeStream}, for bytes that are not part of the stream. */
    void writeMessage(ByteBuf message, long nowMillis, Consumer<@Nullable Throwable> then) {
        write(message, false, nowMillis, then);
    }

    void flush() {
        channel.flush();
    }

    private void write(ByteBuf bytes, boolean stream, long nowMillis, Consumer<@Nullable Throwable> then) {
        int length = bytes.readableBytes();
        if (unsentBytes == 0) {
            lastSentMillis = nowMillis;
        }
        unsentBytes += length;
        unsentStreamBytes += stream ? length : 0;
        channel.write(bytes).addListener(new Sent(length, stream, then));
    }

    /** Handles the completion of one write. */
    private final class Sent implements ChannelFutureListener, Handler<Void> {
        private final int length;
        private final boolean stream;
        private final Consumer<@Nullable Throwable> then;
        private @Nullable Throwable failure;

        Sent(int length, boolean stream, Consumer<@Nullable Throwable> then) {
            this.length = length;
            this.stream = stream;
            this.then = then;
        }

        @Override
        public void operationComplete(ChannelFuture written) {
            failure = written.cause();
            if (failure == null && onOneLoop) {
                handle(null);
            } else {
                context.runOnContext(this); // defer failures: the caller may be iterating over the replicas
            }
        }

        @Override
        public void handle(@Nullable Void hop) {
            unsentBytes -= length;
            unsentStreamBytes -= stream ? length : 0;
            traffic.sent(failure == null ? length : 0);
            then.accept(failure);
        }
    }

    /** Records write progress, which restarts the transfer timeout. */
    void recordProgress(long nowMillis) {
        lastSentMillis = nowMillis;
    }
}
