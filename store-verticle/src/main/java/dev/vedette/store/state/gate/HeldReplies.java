package dev.vedette.store.state.gate;

import dev.vedette.store.state.gate.ReplyGate.Position;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import dev.vedette.store.state.reply.ReplyStream;
import dev.vedette.store.state.session.Session;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * One client's output in front of the {@link ReplyGate}. The connection gets the bytes only after they have passed, so no
 * flush can send them early.
 *
 * <p>Output is held in batches, each with its own position. A subscriber therefore receives older messages while newer
 * ones keep arriving.
 */
public final class HeldReplies {

    /** The connection behind the gate. */
    public interface Outlet {
        /** Receives the next bytes that have passed, and takes ownership of them. Must only queue them. */
        void passed(ByteBuf piece);

        /** Called after bytes that had to wait have passed. May be called during any command. */
        void released();

        /** Called when {@link #pausesCommands} has become false. */
        default void unpaused() {}

        /** Closes the connection, because its output has been discarded. */
        void discarded();
    }

    private record Batch(
            Position position,
            ArrayDeque<ByteBuf> pieces,
            long bytes,
            long start,
            @Nullable UnconfirmedWrites writes,
            boolean pauses) {}

    private static final long NO_EPOCH = -1;

    private final ReplyGate gate;
    private final Session client;
    private final Outlet outlet;
    private final GroupCommit.Client pace = new GroupCommit.Client();
    private final ArrayDeque<Batch> batches = new ArrayDeque<>(1);
    private long batchedBytes;
    private int pausingBatches;
    private long checkedWrite;
    private long joinedRound;
    private boolean registered;
    private boolean closed;

    /** The next batch, until {@link #submit}. */
    private ArrayDeque<ByteBuf> pieces = new ArrayDeque<>(1);

    private long piecesBytes;
    private @Nullable UnconfirmedWrites writes;
    private long epoch = NO_EPOCH;

    public HeldReplies(ReplyGate gate, Session client, Outlet outlet) {
        this.gate = gate;
        this.client = client;
        this.outlet = outlet;
    }

    /** Binds the next batch to the current epoch, unless it has one. Call as soon as the client may have output. */
    public void begin() {
        if (epoch == NO_EPOCH) {
            epoch = gate.epoch();
        }
    }

    /** Makes output that bypasses the client's connection wait for the open round, even if the connection submits its own first. */
    public void joinRound() {
        joinedRound = gate.joinRound(client);
    }

    /** Releases the binding of {@link #begin}. Call when the client has no output that has not been submitted or sent. */
    public void end() {
        epoch = NO_EPOCH;
        client.forgetRound();
    }

    /** Adds bytes to the next batch, and takes ownership of them. */
    public void add(ByteBuf piece) {
        if (closed) {
            piece.release();
        } else {
            pieces.add(piece);
            piecesBytes += piece.readableBytes();
        }
    }

    /** Lets a reader replace the client's last reply with an error if the write that ends at {@code sequence} fails. */
    public void awaitConfirmation(long sequence) {
        ReplyStream replies = client.replies().stream();
        if (replies.lastReplyEnd() > replies.lastReplyStart()) {
            writes = writes == null ? new UnconfirmedWrites() : writes;
            writes.add(sequence, replies.lastReplyStart(), replies.lastReplyEnd());
        }
    }

    /** Returns true if the client's buffered replies pass now, so that the caller may send them without a copy. */
    public boolean passesNow() {
        return !closed
                && writes == null
                && isEmpty()
                && !client.isOutputHeld()
                && gate.check(position()) == Verdict.PASS;
    }

    /** Returns true if the client has written since its output was last checked, as under CLIENT REPLY OFF. */
    public boolean hasUncheckedWrite() {
        return client.changedSequence() != checkedWrite;
    }

    /** Returns true if a message from the running command may be sent without a check at the end of that command. */
    public boolean isOpen() {
        return !closed && isEmpty() && !client.awaitsQuorum() && !client.isOutputHeld() && gate.isOpen();
    }

    private Position position() {
        begin();
        checkedWrite = client.changedSequence();
        return gate.end(epoch, checkedWrite, Math.max(joinedRound, client.commitRound()), client.confirmation());
    }

    /**
     * Ends the batch at the current end of the change stream, and passes it to the outlet now or later. Call between
     * commands, after adding all of the client's buffered replies and clearing that buffer.
     *
     * @param mayPause false for messages, because a steady flow of them would keep the client's commands from running
     * @return true if the batch has passed already
     */
    public boolean submit(boolean mayPause) {
        if (closed) {
            return false;
        }
        Position position = position();
        boolean pauses = mayPause && gate.check(position) == Verdict.HOLD;
        batches.add(new Batch(
                position, pieces, piecesBytes, client.replies().output().takenBytes() - piecesBytes, writes, pauses));
        pausingBatches += pauses ? 1 : 0;
        batchedBytes += piecesBytes;
        pieces = new ArrayDeque<>(1);
        piecesBytes = 0;
        writes = null;
        // Older batches are released only by the gate, which also notifies the outlet.
        if (batches.size() == 1 && release()) {
            return true;
        }
        if (!batches.isEmpty() && !registered) {
            registered = true;
            gate.hold(this, pace);
        }
        return false;
    }

    /** Releases the batches that have passed. Returns true if others still wait. */
    boolean recheck() {
        boolean paused = pausesCommands();
        if (release()) {
            pace.released(System.nanoTime());
            outlet.released();
            if (paused && !pausesCommands()) {
                outlet.unpaused();
            }
        }
        registered = !batches.isEmpty();
        return registered;
    }

    private boolean release() {
        boolean released = false;
        for (Batch batch = batches.peek(); batch != null; batch = batches.peek()) {
            Verdict verdict = gate.check(batch.position);
            if (verdict == Verdict.DISCARD) {
                close();
                outlet.discarded();
                return false;
            }
            if (verdict != Verdict.PASS || client.isOutputHeld()) {
                break;
            }
            batches.remove();
            batchedBytes -= batch.bytes;
            pausingBatches -= batch.pauses ? 1 : 0;
            if (batch.writes != null) {
                batch.writes.replaceFailed(batch.pieces, batch.start, gate);
            }
            for (ByteBuf piece = batch.pieces.poll(); piece != null; piece = batch.pieces.poll()) {
                outlet.passed(piece);
            }
            released = true;
        }
        return released;
    }

    /** Drops all held output, now and in future. */
    public void close() {
        closed = true;
        batches.forEach(batch -> batch.pieces.forEach(ByteBuf::release));
        batches.clear();
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        batchedBytes = 0;
        piecesBytes = 0;
        pausingBatches = 0;
    }

    public boolean isEmpty() {
        return batches.isEmpty() && pieces.isEmpty();
    }

    /** Returns whether the client's next commands must wait for held replies. */
    public boolean pausesCommands() {
        return pausingBatches > 0;
    }

    public long bytes() {
        return batchedBytes + piecesBytes;
    }
}
