package dev.vedette.controller.simulation;

import org.jspecify.annotations.NullUnmarked;

/** An immutable sequence that shares its prefixes: a replication stream with the data at its end, or the writes to one slot. */
@NullUnmarked
final class History {
    static final int SLOTS = 4;
    static final History EMPTY = new History(null, new History[SLOTS], new long[SLOTS]);

    final long length;

    private final History before;
    private final History[] slots;
    private final long[] changedAt;

    private History(History before, History[] slots, long[] changedAt) {
        this.before = before;
        this.slots = slots;
        this.changedAt = changedAt;
        length = before == null ? 0 : before.length + 1;
    }

    /** Appends an entry that changes no slot. */
    History next() {
        return new History(this, slots, changedAt);
    }

    History with(int slot, History writes) {
        History[] changed = slots.clone();
        changed[slot] = writes;
        long[] offsets = changedAt.clone();
        offsets[slot] = length + 1;
        return new History(this, changed, offsets);
    }

    /** Returns the offset after the slot's last change. */
    long changedAt(int slot) {
        return changedAt[slot];
    }

    History slot(int slot) {
        return slots[slot] == null ? EMPTY : slots[slot];
    }

    long keys() {
        long keys = 0;
        for (History slot : slots) {
            keys += slot == null ? 0 : slot.length;
        }
        return keys;
    }

    History commonPrefix(History other) {
        History mine = this;
        History theirs = other;
        while (!mine.equals(theirs)) {
            if (mine.length > theirs.length) {
                mine = mine.before;
            } else {
                theirs = theirs.before;
            }
        }
        return mine;
    }

    History prefix(long maxLength) {
        History at = this;
        while (at.length > maxLength) {
            at = at.before;
        }
        return at;
    }

    boolean startsWith(History prefix) {
        return prefix(prefix.length).equals(prefix);
    }
}
