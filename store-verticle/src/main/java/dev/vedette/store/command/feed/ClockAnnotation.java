package dev.vedette.store.command.feed;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import java.util.Arrays;

/**
 * An AOF annotation with the time that the next command or transaction has stored. A replica logs its master's bytes unchanged, and Redis
 * sends some commands without their time.
 */
public final class ClockAnnotation {

    private static final String NAME = "#CLOCK:";
    private static final String END = "\r\n";
    private static final byte[] PREFIX = ByteText.bytes(NAME);

    private ClockAnnotation() {}

    public static byte[] of(long millis) {
        return ByteText.bytes(NAME + millis + END);
    }

    /** Returns the Unix milliseconds of a line with its ending, or -1 if it is not a valid annotation of this kind. */
    public static long parse(byte[] line, int from, int to) {
        int at = from + PREFIX.length;
        int digits = to - END.length() - at;
        boolean valid = digits > 0
                && Arrays.equals(line, from, at, PREFIX, 0, PREFIX.length)
                && Decimals.isInteger(line, at, digits);
        return valid ? Math.max(-1, Decimals.parse(line, at, digits)) : -1;
    }
}
