package dev.vedette.controller.agent;

/**
 * Groups the output of a master in quorum mode into rounds. The open rounds are closed at the end of the event-loop iteration, but never
 * during a script.
 *
 * <ul>
 *   <li>A <em>commit round</em> appends REPLCONF GETACK to the change stream, and passes when that offset is committed. Its writes are then
 *       safe, and its reads were not stale, because the replicas have acknowledged bytes that were sent after the reads ran.
 *   <li>A <em>confirmation</em> is a round of reads. Its number is sent outside the stream, so it costs no disk access. It passes when the
 *       replicas have returned that number, or have acknowledged bytes that were appended after it was closed.
 * </ul>
 */
public class ReplyRounds {

    /** The state of output that has joined rounds, in order of precedence. */
    public enum State {
        COMMITTED,
        WAITING,
        DISCARDED
    }

    /** A client's buffered output. It waits for the highest round of each kind that it has been given. */
    public interface Output {
        void awaitRound(long round);

        void awaitConfirmation(long number);
    }

    private final RoundQueue commits = new RoundQueue();
    private final RoundQueue confirmations = new RoundQueue();
    private Runnable scheduleClose = () -> {};
    private boolean enabled;
    private long committedOffset = -1;

    /** Sets the action that runs when a round gets its first output. It must schedule {@link CommitGate#closeRounds}. */
    public void onOpened(Runnable action) {
        scheduleClose = action;
    }

    /** Returns whether output waits for commits. */
    public boolean isEnabled() {
        return enabled;
    }

    public void enable() {
        enabled = true;
    }

    /** Returns the offset up to which the stream is committed in this epoch, or -1. */
    public long committedOffset() {
        return committedOffset;
    }

    /** Adds output to the open commit round, and returns the round's number. Call only while enabled. */
    public long join() {
        return join(commits);
    }

    private long join(RoundQueue queue) {
        boolean first = !queue.isCloseDue();
        long round = queue.join();
        if (first) {
            scheduleClose.run();
        }
        return round;
    }

    /** Returns the commit round that covers the stream up to the offset, or 0 if that is committed. */
    public long joinChanges(long offset) {
        if (!enabled || offset <= committedOffset) {
            return 0;
        }
        long closed = commits.covering(offset);
        return closed == 0 ? join() : closed;
    }

    /**
     * Makes a read wait until it is known not to be stale, and the changes that it may have seen are committed. Call only while enabled.
     *
     * @param seenOffset the end of the last such change
     */
    public void joinRead(Output output, long seenOffset) {
        long round = joinChanges(seenOffset);
        output.awaitRound(round);
        if (!commits.isOpen(round)) {
            output.awaitConfirmation(join(confirmations));
        }
    }

    /** Returns whether output waits for an open round. */
    public boolean isCloseDue() {
        return commits.isCloseDue() || confirmations.isCloseDue();
    }

    boolean isCommitDue() {
        return commits.isCloseDue();
    }

    /** Closes the open commit round, given the stream's offset after its GETACK. */
    public void close(long endOffset, long nowMillis) {
        commits.close(endOffset, nowMillis);
    }

    /** Closes the open confirmation at the stream's current offset. Returns the number to send, or 0 if no read has joined. */
    public long closeConfirmation(long offset, long nowMillis) {
        return confirmations.isCloseDue() ? confirmations.close(offset + 1, nowMillis) : 0;
    }

    /** Returns the newest confirmation that reads wait for, or 0. */
    long awaitedConfirmation() {
        return confirmations.lastWaiting();
    }

    /** Passes the rounds that the committed offset and the confirmed number allow. Returns true if there were any. */
    public boolean commit(long offset, long confirmed) {
        committedOffset = Math.max(committedOffset, offset);
        boolean wrote = commits.pass(offset, 0);
        return confirmations.pass(offset, confirmed) || wrote;
    }

    /** Discards the commit rounds closed at or before the time. Returns the end offset of the first, or -1 if there is none. */
    public long discardUntil(long millis) {
        return commits.discardUntil(millis);
    }

    /** Discards the confirmations closed at or before the time. Returns true if there were any. */
    public boolean discardConfirmationsUntil(long millis) {
        return confirmations.discardUntil(millis) >= 0;
    }

    /** Stops holding output. The output that still waits is discarded, or else released. */
    public void disable(boolean discard) {
        commits.endAll(discard);
        confirmations.endAll(discard);
        committedOffset = -1;
        enabled = false;
    }

    /** Returns the state of output that waits for a commit round and a confirmation. Either may be 0 for none. */
    public State state(long round, long confirmation) {
        State committed = commits.state(round);
        State confirmed = confirmations.state(confirmation);
        return committed.compareTo(confirmed) > 0 ? committed : confirmed;
    }
}
