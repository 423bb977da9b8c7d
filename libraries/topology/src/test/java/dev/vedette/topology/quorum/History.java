package dev.vedette.topology.quorum;

import org.jspecify.annotations.Nullable;

/** A replication stream, identified by its last entry. Each entry takes one offset, and is a write or a GETACK. */
final class History {

    static final History EMPTY = new History(null, false);

    final long offset;
    private final @Nullable History parent;
    private final boolean write;

    private History(@Nullable History parent, boolean write) {
        this.parent = parent;
        this.write = write;
        offset = parent == null ? 0 : parent.offset + 1;
    }

    History append(boolean isWrite) {
        return new History(this, isWrite);
    }

    /** Returns the prefix that ends with the last write, which is what a client can observe. */
    History data() {
        return write || parent == null ? this : parent.data();
    }

    History upTo(long end) {
        History prefix = this;
        while (prefix.offset > end && prefix.parent != null) {
            prefix = prefix.parent;
        }
        return prefix;
    }

    boolean startsWith(History prefix) {
        return upTo(prefix.offset).equals(prefix);
    }
}
