package dev.vedette.store.connection;

import dev.vedette.store.state.gate.HeldReplies;
import dev.vedette.store.state.memory.ClientMemory;
import dev.vedette.store.state.reply.OutputParts;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.reply.ReplyStream;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import dev.vedette.store.state.stats.Counter;
import io.netty.buffer.ByteBuf;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a client's replies to its socket once they have passed the reply gate. It applies
 * {@link Backpressure} and output limits to slow readers. Thread: the store's event loop.
 *
 * <p>The replies to one read are sent with one write and one flush. A large reply is written in pieces, as fast as the
 * kernel accepts them.
 */
final class ClientOutput implements ReplyStream.Limit, HeldReplies.Outlet {

    /** No further piece is written while this many bytes are pending in the channel. */
    private static final int IN_FLIGHT_BYTES_MAX = 1024 * 1024;
    /** As in Redis, this much of a reply does not count towards the output limits. */
    private static final int UNCOUNTED_BYTES = 16 * 1024;

    final Backpressure backpressure;

    private final Clients clients;
    private final ClientConnection connection;
    private final Session client;
    private SocketPath path = new HeldPath();
    /** Runs when all output of a closing client has been written. */
    private Consumer<SocketPath> ending = SocketPath::closeAfterWrites;
    /** Whether shared pub/sub messages were written since the last flush. */
    private boolean sharedMessages;

    private boolean flushing;
    private boolean closed;
    /** Whether the socket accepts no more output. Replies still pass the gate, so that a slow disk pauses the client. */
    private boolean discarding;
    /** Whether the client exceeded its output limit and will be closed after the current command. */
    private boolean overLimit;

    private final HeldReplies held;
    /** Whether the buffered output may include replies to commands, as opposed to messages only. */
    private boolean ranCommands;

    /** Whether the channel has unflushed writes. */
    private boolean wrote;

    private final OutputLimitWatch outputLimit;

    /** Output that has passed the gate and waits for space in the channel. */
    private final ArrayDeque<ByteBuf> pieces = new ArrayDeque<>(2);

    private long piecesBytes;

    ClientOutput(Clients clients, ClientConnection connection, Session client) {
        this.clients = clients;
        this.connection = connection;
        this.client = client;
        this.held = new HeldReplies(clients.dataset.gate, client, this);
        this.backpressure = new Backpressure(clients, connection, client, this);
        this.outputLimit = new OutputLimitWatch(clients.instance, clients.stats);
        client.replies().output().useParts(new OutputParts(clients.writeBuffers::take, OutputParts.SHARED_BYTES_MIN));
        client.replies().stream().setLimit(this);
    }

    // ------------------------------------------------------------------ the path

    SocketPath path() {
        return path;
    }

    /** Buffers all writes until {@link #takePath}. */
    void hold() {
        path = new HeldPath();
    }

    void takePath(SocketPath next) {
        ((HeldPath) path).replayTo(next);
        path = next;
    }

    /** Restores the read and write state after the socket has moved between loops and missed events. */
    void catchUp() {
        path.setReading(backpressure.isReading());
        if (backpressure.pausesCommands() || !pieces.isEmpty()) {
            writable();
        }
        if (wrote) {
            flushSoon(); // the move may have cancelled the read-complete event that would flush
        }
    }

    /** Drops all present and future output. The client's commands continue to run. */
    void discard() {
        if (!discarding) {
            discarding = true;
            writable();
        }
    }

    boolean isDiscarding() {
        return discarding;
    }

    void close() {
        closed = true;
        held.close();
        client.replies().stream().close();
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        piecesBytes = 0;
    }

    // ------------------------------------------------------------------ the reply gate

    /** Called before the client's commands run. */
    void beginRun() {
        ranCommands = true;
        held.begin();
    }

    /** Returns whether the client's commands wait for held replies, or for the client to read. */
    boolean pausesCommands() {
        return held.pausesCommands() || backpressure.pausesCommands();
    }

    /** Returns whether any output waits at the gate. */
    boolean isHeld() {
        return !held.isEmpty();
    }

    /** See {@link SessionTransport#replyAwaitsDisk}. */
    void replyAwaitsDisk(long sequence) {
        held.awaitConfirmation(sequence);
    }

    @Override
    public void passed(ByteBuf piece) {
        pieces.add(piece);
        piecesBytes += piece.readableBytes();
    }

    @Override
    public void released() {
        writable();
    }

    @Override
    public void unpaused() {
        connection.runPending();
    }

    @Override
    public void discarded() {
        connection.closeNow();
    }

    // ------------------------------------------------------------------ flushing

    boolean isFlushed() {
        return !wrote;
    }

    void flushSoon() {
        held.begin();
        if (!flushing && !closed) {
            flushing = true;
            clients.flushLater(this);
        }
    }

    /** Writes and flushes the buffered replies, unless a command is running. */
    void flush() {
        flushing = false;
        if (!connection.isRunning()) {
            flushNow();
        }
    }

    void flushNow() {
        send();
        if (sharedMessages && !closed) {
            sharedMessages = false;
            connection.beforeWrite(0);
            enforceOutputLimits();
        }
        if (wrote && !closed) {
            wrote = false;
            path.flush();
        }
        giveBackReplyArray();
        if (client.isClosing() && pieces.isEmpty() && held.isEmpty() && !closed) {
            ending.accept(path);
        }
        if (!closed && !connection.isRunning()) {
            clients.memory.clients.check(client);
        }
    }

    void endWith(Consumer<SocketPath> action) {
        ending = action;
        backpressure.updateReading();
        flushSoon();
    }

    void giveBackReplyArray() {
        byte[] lent = client.replies().output().giveBack();
        if (lent != null) {
            clients.giveBack(lent);
        }
    }

    // ------------------------------------------------------------------ writing

    /** Submits the session's buffered replies to the gate. Small ones that pass are sent by the next {@link #flush}. */
    void send() {
        Replies replies = client.replies();
        if (replies.isIncomplete()) {
            return;
        }
        if (replies.length() > 0) {
            submit(replies);
        } else if (held.hasUncheckedWrite() && !held.passesNow()) {
            held.submit(ranCommands); // a slow disk must also pause a client that gets no replies
        }
        ranCommands = connection.isRunning();
        held.end();
        if (ranCommands) {
            held.begin();
        }
    }

    private void submit(Replies replies) {
        long length = replies.output().size();
        clients.stats.add(Counter.NET_OUTPUT_BYTES, length);
        connection.beforeWrite(length);
        if (length > UNCOUNTED_BYTES) {
            checkOutputLimits(pendingBytes() + length - UNCOUNTED_BYTES);
        }
        if (closed) {
            return;
        }
        if (replies.output().isContiguous()
                && !discarding
                && pieces.isEmpty()
                && inFlightBytes() < IN_FLIGHT_BYTES_MAX
                && held.passesNow()) {
            path.write(replies.buffer(), replies.length());
            replies.clear();
            wrote = true;
        } else {
            replies.output().drainTo(held::add);
            held.submit(ranCommands);
            writePieces();
        }
        enforceOutputLimits();
    }

    /** See {@link SessionTransport#share}. */
    boolean share(byte[] message) {
        Replies replies = client.replies();
        if (!(path instanceof RelayPath relay)
                || closed
                || discarding
                || piecesBytes > 0
                || !replies.stream().isIdle()
                || !held.isOpen()
                || !relay.share(message, replies.protocol() == 3)) {
            return false;
        }
        clients.stats.add(Counter.NET_OUTPUT_BYTES, message.length);
        sharedMessages = true;
        wrote = true;
        return true;
    }

    /** Called during a command. A client whose output cannot be replaced with an error is closed after the command. */
    @Override
    public @Nullable String refusal(long moreBytes, long replyBytes) {
        long unsent = pendingBytes() + client.replies().output().size() + moreBytes;
        if (outputLimit.isOver(client, unsent - UNCOUNTED_BYTES)) {
            closeAfterCommand();
            return null;
        }
        // Backpressure limits a pipeline of short replies.
        if ((replyBytes < 0 ? unsent : replyBytes) <= ClientMemory.ADMITTED_BYTES
                || clients.memory.clients.hasRoomForOutput(client, moreBytes)) {
            return null;
        }
        String limit = clients.memory.clients.describeOutputLimit();
        clients.log(
                Level.WARNING,
                "The output for client id=" + client.id() + " addr=" + connection.remoteAddress() + " cmd="
                        + client.lastCommand() + " exceeds " + limit);
        if (replyBytes < 0) {
            outputLimit.report(client);
            closeAfterCommand();
        }
        return "ERR the command was executed, but its reply exceeds " + limit + "; request less data at once";
    }

    private void closeAfterCommand() {
        overLimit = true;
        client.replies().stream().close();
        held.close();
        client.markClosing();
        clients.later(connection::closeNow);
    }

    private void writePieces() {
        while (!pieces.isEmpty() && inFlightBytes() < IN_FLIGHT_BYTES_MAX) {
            ByteBuf piece = pieces.remove();
            piecesBytes -= piece.readableBytes();
            if (discarding) {
                piece.release();
                continue;
            }
            path.write(piece);
            wrote = true;
            if (inFlightBytes() >= IN_FLIGHT_BYTES_MAX) {
                path.flush();
            }
        }
        if (wrote) {
            wrote = false;
            path.flush();
        }
        if (pieces.isEmpty() && held.isEmpty()) {
            client.replies().output().releaseChunk();
        }
        if (!closed && (backpressure.pausesCommands() && held.isEmpty() || !pieces.isEmpty())) {
            path.awaitWritable();
        }
    }

    /** Called when the socket may accept more output. */
    void writable() {
        if (closed) {
            return;
        }
        writePieces();
        backpressure.repliesShrank();
        if (pieces.isEmpty() && client.isClosing()) {
            flush();
        }
    }

    private long inFlightBytes() {
        return discarding ? 0 : path.unsentBytesAtMost();
    }

    // ------------------------------------------------------------------ limits

    private void enforceOutputLimits() {
        long pending = heldBytes();
        backpressure.repliesGrew(pending);
        boolean near = outputLimit.reaches(client, pending);
        checkOutputLimits(near ? pendingBytes() : pending); // never disconnect based on an estimate
    }

    /** Closes the client if its unsent replies exceed client-output-buffer-limit. */
    void checkOutputLimits() {
        if (!closed && !connection.isHandedOver()) {
            checkOutputLimits(pendingBytes());
        }
    }

    private void checkOutputLimits(long pending) {
        if (!overLimit && outputLimit.isOver(client, pending)) {
            connection.closeNow();
        }
    }

    long pendingBytes() {
        return (discarding ? 0 : path.unsentBytes()) + piecesBytes + held.bytes();
    }

    /** Returns an upper bound on {@link #pendingBytes} that is cheaper to compute. */
    long heldBytes() {
        return connection.isHandedOver()
                ? 0
                : inFlightBytes() + piecesBytes + held.bytes(); // a replica's output is counted with the backlog
    }
}
