package dev.vedette.store.state.reply;

import java.util.Arrays;

/**
 * Tracks the structure of the reply in progress: its deferred headers, and whether its lengths match its content. A
 * mismatch is a bug in the command, and throws {@link IllegalStateException} before any byte is sent.
 */
final class ReplyShape {

    private static final long[] NONE = {};

    /** The number of values that the command and its headers have announced, less those written. */
    private long missingValues;

    private long missingBulkBytes;
    private boolean exempt;

    /** For each deferred header, outermost first: its position, and {@link #missingValues} at that time. */
    private long[] marks = NONE;

    private int marksLength;

    void begin() {
        missingValues = 1;
        missingBulkBytes = 0;
        marksLength = 0;
        exempt = false;
    }

    /** Records one value. An aggregate announces {@code elements} more. */
    void value(long elements) {
        missingValues += elements - 1;
    }

    /** Records bytes that a string's header announces, or with a negative number, bytes of its content. */
    void bulkBytes(long count) {
        missingBulkBytes += count;
    }

    /** Exempts a reply that need not be exactly one value, such as that of SUBSCRIBE. */
    void exempt() {
        exempt = true;
    }

    /** Returns a mark for a header that belongs at the position. */
    int open(long position) {
        if (marksLength == marks.length) {
            marks = Arrays.copyOf(marks, 2 * marksLength + 4);
        }
        int mark = marksLength;
        marks[marksLength++] = position;
        marks[marksLength++] = missingValues;
        return mark;
    }

    long position(int mark) {
        if (mark >= marksLength) {
            throw new IllegalStateException("the mark is not open");
        }
        return marks[mark];
    }

    /** Closes the innermost mark, and returns its position. */
    long close(int mark) {
        if (mark != marksLength - 2) {
            throw new IllegalStateException("marks must be closed once, innermost first");
        }
        marksLength = mark;
        return marks[mark];
    }

    /** Forgets the mark and everything written since, and returns its position. */
    long discard(int mark) {
        long position = position(mark);
        missingValues = marks[mark + 1];
        marksLength = mark;
        return position;
    }

    boolean isComplete() {
        return exempt || missingValues == 0 && missingBulkBytes == 0 && marksLength == 0;
    }

    void checkComplete() {
        if (!isComplete()) {
            throw new IllegalStateException("malformed reply: it lacks " + missingValues + " values, "
                    + missingBulkBytes + " string bytes and " + marksLength / 2 + " headers");
        }
    }
}
