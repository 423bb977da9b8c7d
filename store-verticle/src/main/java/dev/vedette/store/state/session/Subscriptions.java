package dev.vedette.store.state.session;

import java.util.LinkedHashSet;
import java.util.Set;

/** One client's subscriptions. */
public final class Subscriptions {

    /** The three kinds of subscription. */
    public enum Kind {
        CHANNEL("subscribe", "unsubscribe"),
        PATTERN("psubscribe", "punsubscribe"),
        SHARD("ssubscribe", "sunsubscribe");

        public final String on;
        public final String off;

        Kind(String on, String off) {
            this.on = on;
            this.off = off;
        }
    }

    /** Approximate bookkeeping overhead per subscription, excluding the channel name. */
    public static final long ENTRY_BYTES = 210;

    private final Set<ByteKey> channels = new LinkedHashSet<>();
    private final Set<ByteKey> patterns = new LinkedHashSet<>();
    private final Set<ByteKey> shardChannels = new LinkedHashSet<>();
    private long heldBytes;

    Set<ByteKey> of(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARD -> shardChannels;
        };
    }

    boolean add(Kind kind, ByteKey name) {
        boolean added = of(kind).add(name);
        heldBytes += added ? ENTRY_BYTES + name.bytes().length : 0;
        return added;
    }

    boolean remove(Kind kind, ByteKey name) {
        boolean removed = of(kind).remove(name);
        heldBytes -= removed ? ENTRY_BYTES + name.bytes().length : 0;
        return removed;
    }

    long heldBytes() {
        return heldBytes;
    }
}
