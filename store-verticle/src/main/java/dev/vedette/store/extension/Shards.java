package dev.vedette.store.extension;

import dev.vedette.wire.resp.Reply;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/** The shards of a cluster, for commands that cover all of them. Thread: the event loop. */
public interface Shards {

    /**
     * One shard of the current map.
     *
     * @param slots the hash slots that it owns, possibly none; must not be modified
     * @param local whether this server is its master or one of its replicas
     */
    record Shard(String masterId, String address, BitSet slots, boolean local) {}

    List<Shard> all();

    /** Returns whether this server now has the complete and current keys of all these slots. */
    boolean serves(BitSet slots);

    /** Returns whether any slot is moving between shards, so that its keys may be on two servers. */
    boolean isMigrating();

    /** Sends a command to a shard's master. A failure or a timeout gives an error reply. */
    void send(Shard shard, List<byte[]> command, long timeoutMillis, Consumer<Reply> reply);
}
