package dev.vedette.tools.datafile;

import dev.vedette.tools.command.ToolException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/**
 * Follows the times in an AOF in load order, and decides whether the data as of a target time can be recovered. A timestamp
 * applies to the commands after it, up to the next timestamp or the end of the file. Times are Unix seconds.
 */
public final class Timeline {

    static final long UNKNOWN = -1;
    /** As a target: read everything. */
    public static final long END = Long.MAX_VALUE;

    /** The year 5138; a larger number is probably in milliseconds. */
    private static final int SECONDS_DIGITS_MAX = 11;

    private final long target;
    private final boolean stopsAtFlush;
    /** Whether any snapshot time or timestamp up to the target was seen. */
    private boolean started;

    private long latest = UNKNOWN;
    private long firstAfterTarget = UNKNOWN;
    private boolean hasTimestamps;
    private boolean inDatedSection;
    /** Whether commands of unknown time follow {@link #latest}. */
    private boolean undatedCommands;

    public Timeline(long target) {
        this(target, false);
    }

    /** @param stopsAtFlush true to end before the first FLUSHALL or FLUSHDB of the target second */
    public Timeline(long target, boolean stopsAtFlush) {
        this.target = target;
        this.stopsAtFlush = stopsAtFlush;
    }

    /** Returns the AOF annotation for this second. */
    public static String annotation(long seconds) {
        return CommandScan.TIMESTAMP + seconds + "\r\n";
    }

    /** Parses Unix seconds; returns {@link #UNKNOWN} for any other text. */
    static long seconds(String text) {
        boolean valid = !text.isEmpty()
                && text.length() <= SECONDS_DIGITS_MAX
                && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return valid ? Long.parseLong(text) : UNKNOWN;
    }

    /** Parses an operator's time: Unix seconds, or ISO 8601 with a zone offset. */
    public static long parse(String text) throws ToolException {
        if (seconds(text) != UNKNOWN) {
            return seconds(text);
        }
        try {
            return OffsetDateTime.parse(text.replace(' ', 'T')).toEpochSecond();
        } catch (DateTimeParseException invalid) {
            throw ToolException.usage("invalid time '" + text
                    + "': use Unix seconds, or ISO 8601 with a zone such as 2026-03-14T09:26:53Z");
        }
    }

    public static String format(long seconds) {
        return Instant.ofEpochSecond(seconds).toString();
    }

    public boolean hasTarget() {
        return target != END;
    }

    void beginFile() {
        inDatedSection = false;
    }

    void snapshot(long createdSeconds) {
        if (createdSeconds == UNKNOWN) {
            undatedCommands = true;
        } else {
            advance(createdSeconds);
        }
    }

    void timestamp(long seconds) {
        inDatedSection = seconds != UNKNOWN;
        if (inDatedSection) {
            hasTimestamps = true;
            advance(seconds);
        }
    }

    private void advance(long seconds) {
        if (seconds > target) {
            firstAfterTarget = seconds;
        } else {
            started = true;
            latest = Math.max(latest, seconds);
            undatedCommands = false;
        }
    }

    /** Call before a FLUSHALL or FLUSHDB. */
    void flush() {
        if (stopsAtFlush && inDatedSection && latest == target) {
            firstAfterTarget = target;
        }
    }

    /** Returns whether reading has stopped at a flush. */
    public boolean isAtFlush() {
        return firstAfterTarget == target;
    }

    void command() {
        undatedCommands |= !inDatedSection;
    }

    /** Whether a time after the target was seen, so reading must stop. */
    boolean isPastTarget() {
        return firstAfterTarget != UNKNOWN;
    }

    /**
     * Throws unless the data read so far is exactly the data at the end of the target second.
     *
     * @param includeUndated whether to assume that commands without a timestamp are not later than the target
     */
    public void requireTargetReached(boolean includeUndated) throws ToolException {
        String reason;
        if (isPastTarget() && !started) {
            reason = "the earliest time that this data can be restored to is " + format(firstAfterTarget)
                    + "; use an older backup or AOF copy";
        } else if (!hasTimestamps && (undatedCommands || latest != target)) {
            reason = "the data has no timestamps; that needs an AOF written with 'aof-timestamp-enabled yes'";
        } else if (undatedCommands && !includeUndated) {
            reason = "the last commands to be restored have no timestamp, so they may be from a later time;"
                    + " use --include-undated to restore them anyway";
        } else if (!isPastTarget() && latest < target) {
            reason = "the last timestamp is " + format(latest) + "; omit --until to restore everything";
        } else {
            return;
        }
        throw ToolException.refused("cannot restore to " + format(target) + ": " + reason);
    }
}
