package dev.vedette.store.state.change;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import java.util.BitSet;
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

    /** The cells of the expired and evicted keys in the unit that starts at {@link #removalsOffset}. */
    private final BitSet removedCells = new BitSet();

    private int removals;
    private long removalsOffset = -1;

    /** The cells of the keys that the running command has used, although its arguments do not name them. */
    private final BitSet unnamedCells = new BitSet();

    /** Whether the running command has searched among all keys. */
    private boolean searchedKeys;

    public KeyOffsets(ChangeStream changes) {
        this.changes = changes;
    }

    /** Counts the whole stream as a change of every key. Call at the start of each epoch. */
    public void reset() {
        cells = new long[1 << CELL_BITS];
        removalsOffset = -1;
        everyKey = changes.offset();
        anyKey = everyKey;
        known = changes.dataOffset();
    }

    /** Returns the value to pass to {@link #attribute} after the next command, or -1 if earlier changes would join that command's. */
    public long beforeCommand() {
        searchedKeys = false;
        unnamedCells.clear();
        return changes.unitSize() > 0 ? -1 : changes.dataOffset();
    }

    /** Makes the running command's changes count for every key, and its reads depend on every key. */
    public void searchedKeys() {
        searchedKeys = true;
    }

    /** Adds a key to those that the running command's arguments name. */
    public void usedUnnamedKey(byte[] key) {
        if (cells.length > 0) {
            unnamedCells.set(cell(key, 0, key.length));
        }
    }

    /** Records that the command's part of the stream has changed only these keys. */
    public void attribute(long before, Args args, List<KeyPositions.Key> keys) {
        if (before < 0 || searchedKeys || cells.length == 0) {
            return;
        }
        catchUp(before);
        known = changes.dataOffset();
        for (int i = 0; i < keys.size(); i++) {
            cells[cell(args, keys.get(i).arg())] = known;
            anyKey = known;
        }
        changedAtKnown(unnamedCells);
    }

    private void changedAtKnown(BitSet changed) {
        for (int cell = changed.nextSetBit(0); cell >= 0; cell = changed.nextSetBit(cell + 1)) {
            cells[cell] = known;
            anyKey = known;
        }
    }

    /** Records that the last command of the open unit expires or evicts this key, or some of its fields. */
    public void removed(byte[] key) {
        if (cells.length == 0) {
            return;
        }
        if (removalsOffset != changes.offset()) {
            removalsOffset = changes.offset();
            removals = 0;
            removedCells.clear();
        }
        removals++;
        removedCells.set(cell(key, 0, key.length));
    }

    /** Ends a unit of expirations or evictions, without MULTI/EXEC. If it has any other change, it counts for every key. */
    public void endRemovals() {
        long before = changes.dataOffset();
        boolean onlyRemovals = removalsOffset == changes.offset() && removals == changes.unitSize();
        changes.endUnit(false);
        if (onlyRemovals && changes.dataOffset() > before) {
            catchUp(before);
            known = changes.dataOffset();
            changedAtKnown(removedCells);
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
        long offset = searchedKeys ? anyKey : everyKey;
        for (int i = 0; i < keys.size() && cells.length > 0; i++) {
            offset = Math.max(offset, cells[cell(args, keys.get(i).arg())]);
        }
        for (int cell = unnamedCells.nextSetBit(0); cell >= 0; cell = unnamedCells.nextSetBit(cell + 1)) {
            offset = Math.max(offset, cells[cell]);
        }
        return offset;
    }

    private static int cell(Args args, int arg) {
        int length = args.length(arg);
        // A long argument may have no array.
        return length <= HASHED_BYTES_MAX ? cell(args.array(arg), args.offset(arg), length) : spread(length);
    }

    private static int cell(byte[] array, int from, int length) {
        int hash = length;
        if (length <= HASHED_BYTES_MAX) {
            for (int i = from; i < from + length; i++) {
                hash = 31 * hash + array[i];
            }
        }
        return spread(hash);
    }

    private static int spread(int hash) {
        return (hash * 0x9E3779B9) >>> (Integer.SIZE - CELL_BITS);
    }
}
