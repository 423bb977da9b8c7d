package dev.vedette.store.state.change;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import java.util.Arrays;
import java.util.List;

/**
 * Bounds the offset of each key's last change, so that a read in quorum mode does not wait for writes to other keys. A change counts for every
 * key unless it has been attributed. Keys share the cells of a table, and the hash ignores the database: both can only raise a bound.
 */
public final class KeyOffsets {

    private static final int CELL_BITS = 13;
    private static final int HASHED_BYTES_MAX = 256;

    private final ChangeStream changes;
    private long[] cells = {};

    /** The end of the last change that counts for every key. */
    private long everyKey;

    /** The end of the last change of any key. */
    private long anyKey;

    /** The changes up to this offset are included in the fields above. */
    private long known;

    public KeyOffsets(ChangeStream changes) {
        this.changes = changes;
    }

    /** Counts the whole stream as a change of every key. Call at the start of each epoch. */
    public void reset() {
        Arrays.fill(cells, 0);
        everyKey = changes.offset();
        anyKey = everyKey;
        known = changes.dataOffset();
    }

    /** Returns the value to pass to {@link #attribute} after the next command, or -1 if earlier changes would join that command's. */
    public long beforeCommand() {
        return changes.hasOpenUnit() ? -1 : changes.dataOffset();
    }

    /** Records that the command's part of the stream has changed only these keys. */
    public void attribute(long before, Args args, List<KeyPositions.Key> keys) {
        if (before < 0) {
            return;
        }
        catchUp(before);
        known = changes.dataOffset();
        if (cells.length == 0) {
            cells = new long[1 << CELL_BITS];
        }
        for (int i = 0; i < keys.size(); i++) {
            cells[cell(args, keys.get(i).arg())] = known;
            anyKey = known;
        }
    }

    private void catchUp(long offset) {
        if (offset > known) {
            known = offset;
            everyKey = offset;
            anyKey = offset;
        }
    }

    /** Returns an offset at or after the last change of any key. */
    public long ofAll() {
        catchUp(changes.dataOffset());
        return anyKey;
    }

    /** Returns an offset at or after the last change of these keys. */
    public long of(Args args, List<KeyPositions.Key> keys) {
        catchUp(changes.dataOffset());
        long offset = everyKey;
        for (int i = 0; i < keys.size() && cells.length > 0; i++) {
            offset = Math.max(offset, cells[cell(args, keys.get(i).arg())]);
        }
        return offset;
    }

    private static int cell(Args args, int arg) {
        int length = args.length(arg);
        int hash = length;
        if (length <= HASHED_BYTES_MAX) {
            byte[] array = args.array(arg);
            for (int i = args.offset(arg), end = i + length; i < end; i++) {
                hash = 31 * hash + array[i];
            }
        }
        return (hash * 0x9E3779B9) >>> (Integer.SIZE - CELL_BITS);
    }
}
