package dev.vedette.store.connection;

import dev.vedette.bus.local.ReplicaSocket;
import dev.vedette.commands.CommandFlag;
import dev.vedette.net.VertxInternals;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.feed.ParsedRead;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import dev.vedette.store.state.stats.Counter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.socket.DuplexChannelConfig;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One client's socket, from accept to close or handover. It is the first application handler in the Netty pipeline and
 * passes events to {@link ClientInput} and {@link ClientOutput}.
 *
 * <p>It stays on the store's event loop even while its socket is on an I/O loop. Events then come from a {@link
 * LoopLink} instead of the pipeline, and writes use a different {@link SocketPath}.
 */
final class ClientConnection extends ChannelInboundHandlerAdapter implements SessionTransport {

    /** A socket with more unsent bytes than this is not recalled from its I/O loop. */
    private static final int RECALL_BYTES_MAX = 64 * 1024;

    private final Clients clients;
    private final NetSocket socket;
    private final String remote;
    private final String local;
    private final IoPolicy.Activity activity = new IoPolicy.Activity();
    private Session session;
    private ClientInput input;
    private ClientOutput output;
    private @Nullable ChannelHandlerContext context;
    /** Whether the client has sent SYNC or PSYNC, so that its socket must stay on the store's loop. */
    private boolean pinned;
    /**
     * The unsent bytes when the current SYNC arrived. They make it fail even if the I/O loop sends them in the
     * meantime.
     */
    private long unsentAtSync;

    private boolean handedOver;
    private boolean closed;
    /** Whether Vert.x has been notified that the socket is closed. */
    private boolean inactive;

    @SuppressWarnings("NullAway.Init") // open() sets the fields that need a reference to this connection
    private ClientConnection(Clients clients, NetSocket socket, String remote, String local) {
        this.clients = clients;
        this.socket = socket;
        this.remote = remote;
        this.local = local;
    }

    /** Creates a connection with a new session. */
    static ClientConnection open(Clients clients, NetSocket socket, String remote, String local) {
        ClientConnection connection = new ClientConnection(clients, socket, remote, local);
        Session session = new Session(clients.registry.nextId(), connection, clients.instance.clock.tick());
        connection.session = session;
        connection.output = new ClientOutput(clients, connection, session);
        connection.input = new ClientInput(clients, connection, session, connection.output);
        return connection;
    }

    Session session() {
        return session;
    }

    // ------------------------------------------------------------------ reading

    /** Enables large reads for long commands. Call before the first read. */
    void sizeReads(ChannelConfig config) {
        MaxMessagesRecvByteBufAllocator usual = config.getRecvByteBufAllocator();
        config.setRecvByteBufAllocator(input.readSizes.maxMessagesPerRead(usual.maxMessagesPerRead()));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        closeOnPeerEnd(ctx.channel().config(), false);
        output.takePath(new DirectPath(socket, ctx, clients.writeBuffers));
    }

    /** By default, Netty closes a socket on the peer's FIN or a failed write, and drops the unsent and unread bytes. */
    private static void closeOnPeerEnd(ChannelConfig config, boolean automatically) {
        if (config instanceof DuplexChannelConfig duplex) {
            duplex.setAllowHalfClosure(!automatically);
        }
        config.setAutoClose(automatically);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (handedOver) {
            ctx.fireChannelRead(message);
            return;
        }
        if (!(message instanceof ByteBuf bytes)) {
            ReferenceCountUtil.release(message);
            return;
        }
        try {
            input.received(bytes);
        } finally {
            bytes.release();
        }
    }

    void received(ParsedRead read) {
        input.received(read);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (handedOver) {
            ctx.fireChannelReadComplete();
            return;
        }
        output.flush();
    }

    @Override
    public void resume() {
        input.resume();
    }

    void runPending() {
        input.runPending();
    }

    @Override
    public boolean isInTask() {
        return input.isInTask();
    }

    @Override
    public boolean moveToTask() {
        return input.moveToTask();
    }

    boolean isRunning() {
        return input.isRunning();
    }

    // ------------------------------------------------------------------ writing

    @Override
    public void flushSoon() {
        output.flushSoon();
    }

    @Override
    public void replyAwaitsDisk(long sequence) {
        output.replyAwaitsDisk(sequence);
    }

    @Override
    public boolean share(byte[] message) {
        return output.share(message);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (handedOver) {
            ctx.fireChannelWritabilityChanged();
            return;
        }
        if (ctx.channel().isWritable()) {
            writable();
        }
    }

    void writable() {
        session.touch(clients.instance.clock.nowMillis()); // a client that reads is not idle
        output.writable();
    }

    // ------------------------------------------------------------------ moving between loops

    /**
     * Moves the socket to or from an I/O loop if the load requires it. Called before a write, when a busy socket has no
     * pending output.
     */
    void beforeWrite(long bytes) {
        clients.stats.increment(Counter.TOTAL_WRITES_PROCESSED);
        boolean toLoop = clients.ioThreads.wrote(activity, bytes);
        if (!(output.path() instanceof DirectPath home)) {
            clients.stats.increment(Counter.IO_THREADED_WRITES);
            if (!clients.ioThreads.wantsSockets()) {
                recall();
            }
        } else if (toLoop && !pinned && canMove() && pendingOutputBytes() == 0) {
            clients.ioThreads.lend(this, home);
        }
    }

    private boolean canMove() {
        return receivesInput() && !output.isDiscarding() && output.isFlushed();
    }

    /** Requests the socket back from its I/O loop. Returns false if it is not on one or cannot move now. */
    boolean recall() {
        if (output.path() instanceof RelayPath relay && canMove() && pendingOutputBytes() < RECALL_BYTES_MAX) {
            hold();
            relay.release();
            return true;
        }
        return false;
    }

    /** Buffers output while the socket moves to another loop, until {@link #arrived}. */
    void hold() {
        output.hold();
    }

    void arrived(SocketPath next) {
        output.takePath(next);
        if (!closed) {
            output.catchUp();
            if (pinned) {
                resume();
            }
        }
    }

    /**
     * Returns whether the command must wait for the socket to return from its I/O loop. SYNC and PSYNC do, because they
     * hand the socket over, unless unsent replies make them fail anyway.
     */
    boolean waitsForSocket(@Nullable Command command) {
        if (command == null || !command.has(CommandFlag.TAKES_SOCKET)) {
            return false;
        }
        if (input.isComplete() || output.isDiscarding()) {
            finish(); // the replication verticle would never see the end of this socket
            return true;
        }
        if (output.path() instanceof DirectPath) {
            return false;
        }
        unsentAtSync = pendingOutputBytes() + session.replies().length();
        if (unsentAtSync > 0) {
            return false;
        }
        pinned = true;
        recall();
        return true;
    }

    void commandEnded() {
        unsentAtSync = 0;
    }

    // ------------------------------------------------------------------ closing

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded();
        } else if (event instanceof ChannelOutputShutdownEvent) {
            failed(new ClosedChannelException());
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    /** Returns whether more commands may arrive and run. */
    boolean receivesInput() {
        return !closed && !session.isClosing() && !input.isComplete();
    }

    /** Handles the peer's FIN or close_notify. The commands that have arrived still run, and their replies are sent. */
    void inputEnded() {
        if (handedOver) {
            closeNow();
        } else if (!closed) {
            clients.halfClosed(this);
            input.complete();
            if (pinned) {
                resume();
            }
        }
    }

    /** Closes the connection after its replies. A blocked command ends first, or it could pop an element and lose it. */
    void finish() {
        clients.dispatcher.release(session);
        if (output.isDiscarding()) {
            closeNow();
        } else {
            closeAfterFlush();
        }
    }

    /** Replies to the next command with an error that gives the reason, and runs no further command. */
    void failPipeline(String reason) {
        String remedy = "; use smaller pipelines, or read replies while sending";
        clients.log(
                Level.WARNING,
                "Closing client id=" + session.id() + " addr=" + remote + ", which sends commands without reading: "
                        + reason + remedy);
        clients.stats.increment(Counter.OUTPUT_LIMIT_DISCONNECTIONS);
        clients.dispatcher.refuse(session, "ERR this and all later commands were not executed: " + reason + remedy);
        clients.dispatcher.release(session);
        input.discard();
        halfCloseAfterFlush();
    }

    /** Handles a socket that has closed. Its commands still run, unless the server closed it. */
    private void socketClosed() {
        if (session.isClosing() || clients.isStopping()) {
            ended();
        } else if (!closed) {
            output.discard();
            inputEnded();
        }
    }

    /** Handles Vert.x's request to close a socket that is on an I/O loop. */
    void closeRequested() {
        if (handedOver) {
            closeNow();
        } else if (!closed) {
            finish();
        }
    }

    /** Handles a socket that closed while away from this loop, and delivers the event that Vert.x's handler missed. */
    void closedElsewhere() {
        hold(); // its I/O loop slot may be reused by another socket
        socketClosed();
        if (inactive) {
            return;
        }
        inactive = true;
        ChannelHandlerContext vertx = VertxInternals.handlerContext(socket);
        try {
            ((ChannelInboundHandler) vertx.handler()).channelInactive(vertx);
        } catch (Exception bug) {
            failed(bug);
        }
    }

    @Override
    public void closeAfterFlush() {
        session.markClosing();
        output.endWith(SocketPath::closeAfterWrites);
    }

    @Override
    public void halfCloseAfterFlush() {
        session.markClosing();
        // A client without replies does not read, so it notices only a reset.
        boolean reads = !session.options.has(Flag.REPLY_OFF);
        output.endWith(reads ? SocketPath::halfCloseAfterWrites : SocketPath::closeAfterWrites);
    }

    @Override
    public void delayClose() {
        output.endWith(_ -> {});
    }

    @Override
    public void closeNow() {
        if (handedOver) {
            ReplicaSocket.hangUp(socket);
            return;
        }
        if (!closed) {
            ended();
            output.path().hangUp();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (!handedOver) {
            socketClosed();
        }
        if (!inactive) {
            inactive = true;
            ctx.fireChannelInactive();
        }
    }

    private void ended() {
        if (!closed) {
            closed = true;
            output.close();
            input.close();
            clients.gone(this);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (handedOver) {
            ctx.fireExceptionCaught(cause);
            return;
        }
        failed(cause);
    }

    void failed(Throwable cause) {
        if (cause instanceof IOException failure) {
            socketFailed(failure);
            return;
        }
        try {
            clients.instance.log.log(
                    Level.ERROR, "Bug in the connection of client id=" + session.id() + " addr=" + remote, cause);
        } finally {
            if (cause instanceof OutOfMemoryError full) {
                clients.memory.reportOutOfMemory(full);
            }
        }
        closeNow();
    }

    /** A peer that closes without reading makes the next write fail, while its last commands are still in the kernel. */
    private void socketFailed(IOException failure) {
        if (!output.isDiscarding()) {
            clients.log(Level.DEBUG, "Reading from client: " + failure.getMessage());
        }
        if (session.isClosing()) {
            closeNow();
        } else if (!closed) {
            output.discard();
            // The transport reports the end of input after its own errors, but not after those of TLS.
            if (failure instanceof SSLException && !input.isComplete()) {
                output.path().hangUp();
            }
        }
    }

    @Override
    public HandedOver handOver() {
        ChannelHandlerContext from = context;
        if (from == null || closed || !(output.path() instanceof DirectPath)) {
            throw new IllegalStateException("no connection to hand over");
        }
        pinned = true;
        output.flushNow();
        output.backpressure.requestsWait(0);
        closeOnPeerEnd(from.channel().config(), true);
        socket.pause();
        Buffer unread = Buffer.buffer(input.handOver());
        handedOver = true;
        from.pipeline().remove(this);
        return new HandedOver(socket, unread);
    }

    // ------------------------------------------------------------------ for commands and timers

    /** Releases the buffers of an idle client. */
    void releaseBuffers() {
        if (session.replies().length() == 0) {
            session.replies().output().release();
        }
    }

    void checkOutputLimits() {
        output.checkOutputLimits();
    }

    /** Returns whether the client waits for the server, so that it is not idle. */
    boolean isWaiting() {
        return session.isBlocked() || session.isPostponed() || output.isHeld();
    }

    boolean isHandedOver() {
        return handedOver;
    }

    @Override
    public String remoteAddress() {
        return remote;
    }

    @Override
    public String localAddress() {
        return local;
    }

    @Override
    public int descriptor() {
        ChannelHandlerContext to = context;
        return to != null && to.channel() instanceof UnixChannel unix
                ? unix.fd().intValue()
                : -1;
    }

    @Override
    public long pendingOutputBytes() {
        return Math.max(unsentAtSync, output.pendingBytes());
    }

    @Override
    public long heldOutputBytes() {
        return output.heldBytes();
    }

    @Override
    public long pendingInputBytes() {
        return input.pendingBytes();
    }

    @Override
    public long heldInputBytes() {
        return input.heldBytes();
    }

    @Override
    public long pagedInputBytes() {
        return input.pagedBytes();
    }
}
