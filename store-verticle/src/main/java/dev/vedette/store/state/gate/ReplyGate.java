package dev.vedette.store.state.gate;

import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.session.Session;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a reply may be sent: once every {@link Reader} has passed its {@link Position} and, in quorum
 * mode, its round is committed.
 *
 * <p>Offsets are comparable only within an epoch, which ends when the role changes or the dataset is replaced.
 * Invariant: a reader that compares offsets never sees a position of an earlier epoch. Such a reply is discarded.
 */
public final class ReplyGate {

    /**
     * The end of the change stream at the time of a reply.
     *
     * @param offset the replication offset in {@code epoch}
     * @param sequence the same point as a {@link ChangeStream#sequence}, which is comparable across epochs; only the client's own
     *     last write if the rounds cover the changes that it has seen
     * @param writeSequence the sequence number after the client's own last write
     * @param round the {@linkplain CommitRounds round} that must be committed first, or 0 for none
     * @param confirmation the confirmation that the reads wait for, or 0 for none
     */
    public record Position(long epoch, long offset, long sequence, long writeSequence, long round, long confirmation) {
        /** Creates a position that waits for no commit. */
        public Position(long epoch, long offset, long sequence, long writeSequence) {
            this(epoch, offset, sequence, writeSequence, 0, 0);
        }
    }

    /** What to do with a reply, in order of precedence. */
    public enum Verdict {
        PASS,
        /** Hold the reply briefly. The client's next commands may run. */
        DELAY,
        /** Hold the reply, and run no further commands of the client. */
        HOLD,
        /** Never send the reply. The connection must close, because an error would mean "not executed". */
        DISCARD
    }

    /** A reader of the change stream that replies wait for. It reports progress with {@link #advance}. */
    public interface Reader {
        Verdict check(Position position);

        /** Returns true if this reader uses only sequence numbers, and so can check positions of earlier epochs. */
        default boolean spansEpochs() {
            return false;
        }

        /** Returns the error that replaces the reply to the write ending at {@code sequence}, or null if none does. */
        default @Nullable String failure(long sequence) {
            return null;
        }
    }

    public final GroupCommit groupCommit = new GroupCommit();

    private final ChangeStream changes;
    private final CommitRounds commits;
    private final List<Reader> readers = new ArrayList<>();
    private List<HeldReplies> outputs = new ArrayList<>();
    private final Set<Runnable> commands = new LinkedHashSet<>();
    private long epoch;
    private boolean advancing;
    private boolean advanceAgain;

    public ReplyGate(ChangeStream changes, CommitRounds commits) {
        this.commits = commits;
        this.changes = changes;
    }

    /** Makes all replies wait for the reader. */
    public void addReader(Reader reader) {
        readers.add(reader);
    }

    public long epoch() {
        return epoch;
    }

    /** Starts a new epoch, and discards the replies that wait for an offset of the old one. */
    public void newEpoch() {
        epoch++;
        acknowledged();
    }

    /** Returns whether output waits for a write quorum. */
    public boolean hasRounds() {
        return commits.isEnabled();
    }

    /** Makes the client's output wait for the open round, and returns that round, or 0 without a write quorum. */
    public long joinRound(Session client) {
        commits.await(client);
        return hasRounds() ? client.commitRound() : 0;
    }

    /** Returns the verdict on output that waits only for this round. */
    public Verdict checkRound(long round) {
        return commits.check(round, 0);
    }

    Position end(long replyEpoch, long writeSequence, long round, long confirmation) {
        long seen = commits.coverFsync() ? writeSequence : changes.sequence();
        return new Position(replyEpoch, changes.offset(), seen, writeSequence, round, confirmation);
    }

    /** Returns the verdict of all readers. */
    Verdict check(Position position) {
        Verdict strictest = commits.check(position.round, position.confirmation);
        for (int i = 0; i < readers.size(); i++) {
            Verdict verdict = check(position, readers.get(i));
            strictest = verdict.compareTo(strictest) > 0 ? verdict : strictest;
        }
        return strictest;
    }

    /** Returns the verdict of one reader, which need not have been added. */
    public Verdict check(Position position, Reader reader) {
        return position.epoch == epoch || reader.spansEpochs() ? reader.check(position) : Verdict.DISCARD;
    }

    /** Returns whether a message passes now, whichever changes the running command has yet to add to the stream. */
    boolean isOpen() {
        return check(new Position(epoch, Long.MAX_VALUE, Long.MAX_VALUE, 0)) == Verdict.PASS;
    }

    @Nullable
    String failure(long sequence) {
        String failure = null;
        for (int i = 0; i < readers.size() && failure == null; i++) {
            failure = readers.get(i).failure(sequence);
        }
        return failure;
    }

    /** Returns the number of clients whose output is held. */
    public int heldClients() {
        return (int) outputs.stream().filter(output -> !output.isEmpty()).count();
    }

    void hold(HeldReplies output, GroupCommit.Client pace) {
        outputs.add(output);
        groupCommit.held(pace, outputs.size(), System.nanoTime());
    }

    /** Runs a blocked command's check after each {@link #acknowledged}, until {@link #unblock}. */
    public void block(Runnable recheck) {
        commands.add(recheck);
    }

    public void unblock(Runnable recheck) {
        commands.remove(recheck);
    }

    /** Rechecks the blocked commands and the held output. Call when a replica or an fsync has confirmed an offset. */
    public void acknowledged() {
        if (!commands.isEmpty()) {
            for (Runnable recheck : List.copyOf(commands)) {
                if (commands.contains(recheck)) {
                    recheck.run();
                }
            }
        }
        advance();
    }

    /** Releases the held output that all readers have passed. Reentrant. */
    public void advance() {
        advanceAgain = true;
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            while (advanceAgain && !outputs.isEmpty()) {
                advanceAgain = false;
                recheckOutputs();
            }
        } finally {
            advancing = false;
        }
    }

    private void recheckOutputs() {
        List<HeldReplies> waiting = outputs;
        outputs = new ArrayList<>();
        int next = 0;
        try {
            for (; next < waiting.size(); next++) {
                if (waiting.get(next).recheck()) {
                    outputs.add(waiting.get(next));
                }
            }
        } finally {
            outputs.addAll(waiting.subList(next, waiting.size())); // an exception must not strand the other clients
        }
    }
}
