package dev.vedette.controller.agent;

import dev.vedette.controller.agent.ReplyRounds.State;
import java.util.ArrayDeque;

/** Numbered rounds of output, which pass or are discarded in the order in which they were closed. Round 0 waits for nothing. */
final class RoundQueue {

    /** @param endOffset the round passes when this offset is committed */
    private record Round(long number, long endOffset, long closedMillis) {}

    private final ArrayDeque<Round> waiting = new ArrayDeque<>();
    private boolean closeDue;
    private long open = 1;
    private long passed;
    private long discarded;

    /** Adds output to the open round, and returns its number. */
    long join() {
        closeDue = true;
        return open;
    }

    boolean isOpen(long round) {
        return round == open;
    }

    /** Returns whether output waits for the open round. */
    boolean isCloseDue() {
        return closeDue;
    }

    /** Returns the newest round that output has joined, if it still waits, or else 0. */
    long lastWaiting() {
        return closeDue ? open : waiting.isEmpty() ? 0 : waiting.getLast().number;
    }

    /** Closes the open round, and returns its number. */
    long close(long endOffset, long nowMillis) {
        waiting.add(new Round(open, endOffset, nowMillis));
        closeDue = false;
        return open++;
    }

    /** Returns the first closed round that waits for this offset or a later one, or 0. */
    long covering(long offset) {
        for (Round round : waiting) {
            if (round.endOffset >= offset) {
                return round.number;
            }
        }
        return 0;
    }

    /** Passes the closed rounds up to this end offset or this number. Returns true if there were any. */
    boolean pass(long offset, long number) {
        long before = passed;
        while (!waiting.isEmpty() && (waiting.getFirst().endOffset <= offset || waiting.getFirst().number <= number)) {
            passed = waiting.removeFirst().number;
        }
        return passed != before;
    }

    /** Discards the rounds closed at or before the time. Returns the end offset of the first, or -1 if there is none. */
    long discardUntil(long millis) {
        long first = -1;
        while (!waiting.isEmpty() && waiting.getFirst().closedMillis <= millis) {
            Round round = waiting.removeFirst();
            discarded = round.number;
            first = first < 0 ? round.endOffset : first;
        }
        return first;
    }

    /** Discards or passes all rounds, including the open one. */
    void endAll(boolean discard) {
        // Output that has passed may still wait for the AOF, and must survive a planned failover.
        if (discard && lastWaiting() != 0) {
            discarded = open;
        }
        passed = open++;
        waiting.clear();
        closeDue = false;
    }

    State state(long round) {
        if (round != 0 && round <= discarded) {
            return State.DISCARDED;
        }
        return round <= passed ? State.COMMITTED : State.WAITING;
    }
}
