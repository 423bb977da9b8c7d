package dev.vedette.store.type.stream;

import dev.vedette.store.state.reply.Replies;

/** Applies MAXCOUNT and MAXSIZE to one reply, across its streams. The entry that reaches the size is the last, so a reply always has room for one. */
final class ReplyBudget {

    private final Replies out;
    private final long start;
    private final ReadOptions options;
    private long entries;

    ReplyBudget(Replies out, ReadOptions options) {
        this.out = out;
        this.start = out.position();
        this.options = options;
    }

    boolean isSpent() {
        return entries > 0 && (entries >= options.maxCount || out.position() - start >= options.maxBytes);
    }

    /** Returns whether no further entry fits, given how many the current stream has. */
    boolean isFull(int entriesOfStream) {
        return (options.count != 0 && entriesOfStream >= options.count) || isSpent();
    }

    void addEntry() {
        entries++;
    }
}
