package dev.vedette.replication.replica;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The replica's reconnect back-off. Also tracks the last logged failure, to avoid repeating it.
 *
 * <pre>
 *   failure                                  delay in ms
 *   connection or handshake                  100, 200, ... 1,000, so that a restarted master is found quickly
 *   the master does not lead the epoch       10, 20, ... 1,000, because its map is usually about to arrive
 *   lost link or interrupted transfer        0, then as above; after ten interrupted transfers, it grows to four
 *                                            times the attempt's duration, at most 60,000
 *   snapshot cannot be received or loaded    1,000, 2,000, ... 60,000, because each try costs the master a snapshot
 *   empty master refused                     1,000, 2,000, 4,000, 5,000
 *   command cannot be applied                0, 1,000, 2,000, ... 60,000
 * </pre>
 *
 * <p>Except for commands that cannot be applied, the back-off resets when the link comes up. REPLICAOF or a
 * configuration change ends a long delay early.
 */
final class ReconnectBackoff {

    private static final long LINK_FIRST_MILLIS = 100;
    private static final long FENCED_FIRST_MILLIS = 10;
    private static final long LINK_MAX_MILLIS = 1000;
    private static final long DATA_FIRST_MILLIS = 1000;
    private static final long DATA_MAX_MILLIS = 60_000;
    private static final long EMPTY_MAX_MILLIS = 5000;
    /** A successful resync does not reset the back-off, because the next such command may follow at once. */
    private static final long REJECTIONS_FORGOTTEN_MILLIS = 5 * DATA_MAX_MILLIS;
    /** The number of consecutive interrupted transfers that are retried quickly. More suggest a persistent problem. */
    private static final int QUICK_RETRIES_MAX = 10;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private int failures;
    private int interruptedTransfers;
    private int refusals;
    private int rejections;
    private long lastRejectionMillis;
    private @Nullable String lastReason;

    /** Returns the delay after a failed connection or handshake. */
    long afterNoLink() {
        return growing(LINK_FIRST_MILLIS, failures++, LINK_MAX_MILLIS);
    }

    /** Returns the delay after the master refused REPLCONF QUORUM. */
    long afterFenced() {
        return growing(FENCED_FIRST_MILLIS, failures++, LINK_MAX_MILLIS);
    }

    /** Returns the delay after an established link broke. */
    long afterLostLink() {
        return failures == 0 ? first() : afterNoLink();
    }

    /**
     * Returns the delay after an interrupted transfer. It scales with the attempt's duration, which is the master's
     * cost.
     */
    long afterInterruptedTransfer(long triedMillis) {
        int beyond = ++interruptedTransfers - QUICK_RETRIES_MAX;
        return beyond > 0
                ? growing(LINK_MAX_MILLIS, beyond, Math.clamp(4 * triedMillis, LINK_MAX_MILLIS, DATA_MAX_MILLIS))
                : afterLostLink();
    }

    private long first() {
        failures++;
        return 0;
    }

    /** Returns the delay after a snapshot could not be stored or loaded. */
    long afterLoadFailure() {
        return growing(DATA_FIRST_MILLIS, refusals++, DATA_MAX_MILLIS);
    }

    /** Returns the delay after an empty master was refused. */
    long afterEmptyMaster() {
        return growing(DATA_FIRST_MILLIS, refusals++, EMPTY_MAX_MILLIS);
    }

    /** A command from the master could not be applied. The first resync starts at once; each costs the master a snapshot. */
    long afterRejectedStream(long nowMillis) {
        if (nowMillis - lastRejectionMillis > REJECTIONS_FORGOTTEN_MILLIS) {
            rejections = 0;
        }
        lastRejectionMillis = nowMillis;
        return rejections++ == 0 ? 0 : growing(DATA_FIRST_MILLIS, rejections - 2, DATA_MAX_MILLIS);
    }

    /** Returns whether the current delay may be a long one, which an operator's change should cut short. */
    boolean isBackingOff() {
        return refusals > 0 || rejections > 1;
    }

    private static long growing(long firstMillis, int times, long maxMillis) {
        return Math.min(firstMillis << Math.min(times, 20), maxMillis);
    }

    /** Returns true if the last full sync failed or was refused, so that the next attempt will repeat its log lines. */
    boolean isRepeating() {
        return refusals > 0;
    }

    /** Records a failure reason and returns true if it differs from the previous one, ignoring numbers. */
    boolean isNewReason(String reason) {
        String now = NUMBER.matcher(reason).replaceAll("n");
        boolean news = !now.equals(lastReason);
        lastReason = now;
        return news;
    }

    /** Resets the back-off and forgets the last logged reason. */
    void reset() {
        failures = 0;
        interruptedTransfers = 0;
        refusals = 0;
        lastReason = null;
    }
}
