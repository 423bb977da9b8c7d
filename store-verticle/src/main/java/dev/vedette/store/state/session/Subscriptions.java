package dev.vedette.store.state.session;

import java.util.LinkedHashSet;
import java.util.Set;

/** One client's subscriptions. Written only by {@code PubSub}. */
public final class Subscriptions {
    public final Set<ByteKey> channels = new LinkedHashSet<>();
    public final Set<ByteKey> patterns = new LinkedHashSet<>();
    public final Set<ByteKey> shardChannels = new LinkedHashSet<>();
    public long heldBytes;
}
