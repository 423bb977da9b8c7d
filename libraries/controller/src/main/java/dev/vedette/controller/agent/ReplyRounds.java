package dev.vedette.controller.agent;

import java.util.ArrayDeque;

/**
 * Groups the output of a master in quorum mode into rounds, and tracks which rounds are committed.
 *
 * <p>Output that depends on data joins the open round. The round is closed at the end of the event-loop iteration, but
 * never during a script, by appending one REPLCONF GETACK to the change stream. Invariant: a round's end offset lies
 * after every change that its output reflects, and after bytes that were sent later than its reads ran. Once that offset
 * is committed, the writes are safe and the reads were not stale.
 */
public class ReplyRounds {

    /** The state of a round, and of the output that has joined it. */
    public enum State {
        WAITING,
        COMMITTED,
        DISCARDED
    }

    private record Round(long number, long endOffset, long closedMillis) {}

    private final ArrayDeque<Round> uncommitted = new ArrayDeque<>();
    private Runnable scheduleClose = () -> {};
    private boolean enabled;
    private boolean closeDue;
    private long open = 1;
    private long committed;
    private long discarded;

    /** The last round that covered a change. */
    private long lastChange;

    private long lastEndOffset = -1;

    /** Sets the action that runs when a round gets its first output. It must schedule {@link #close}. */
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

    /** Adds output to the open round, and returns the round's number. Call only while enabled. */
    public long join() {
        long round = open;
        if (!closeDue) {
            closeDue = true;
            scheduleClose.run();
        }
        return round;
    }

    /** Returns the round that covers the changes up to the stream's current offset, or 0 if they are committed. */
    public long joinChanges(long offset) {
        if (coversChanges(offset)) {
            return enabled ? join() : 0;
        }
        return lastChange > committed ? lastChange : 0;
    }

    private boolean coversChanges(long offset) {
        return offset != lastEndOffset || lastChange <= discarded;
    }

    /** Returns whether output waits for the open round. */
    public boolean isCloseDue() {
        return closeDue;
    }

    /** Closes the open round, given the stream's offsets before and after the round's GETACK. */
    public void close(long offset, long endOffset, long nowMillis) {
        if (coversChanges(offset)) {
            lastChange = open;
        }
        lastEndOffset = endOffset;
        uncommitted.add(new Round(open++, endOffset, nowMillis));
        closeDue = false;
    }

    /** Commits the rounds that end at or before the offset. Returns true if there were any. */
    public boolean commit(long offset) {
        long before = committed;
        while (!uncommitted.isEmpty() && uncommitted.getFirst().endOffset <= offset) {
            committed = uncommitted.removeFirst().number;
        }
        return committed != before;
    }

    /** Discards the rounds closed at or before the time. Returns the end offset of the first, or -1 if there is none. */
    public long discardUntil(long millis) {
        long first = -1;
        while (!uncommitted.isEmpty() && uncommitted.getFirst().closedMillis <= millis) {
            Round round = uncommitted.removeFirst();
            discarded = round.number;
            first = first < 0 ? round.endOffset : first;
        }
        return first;
    }

    /** Stops holding output. The output that still waits is discarded, or else released. */
    public void disable(boolean discard) {
        // Committed output may still wait for the AOF, and must survive a planned failover.
        if (discard && (closeDue || !uncommitted.isEmpty())) {
            discarded = open;
        }
        committed = open++;
        uncommitted.clear();
        lastEndOffset = -1;
        closeDue = false;
        enabled = false;
    }

    public State state(long round) {
        if (round <= discarded) {
            return State.DISCARDED;
        }
        return round <= committed ? State.COMMITTED : State.WAITING;
    }
}
