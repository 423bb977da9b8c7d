package dev.vedette.store.extension;

import dev.vedette.topology.Definitions;
import dev.vedette.wire.resp.Reply;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The shards of a cluster, for commands that cover all of them. Thread: the event loop. */
public interface Shards {

    /** The refusal of {@link #define} if an expected entry is not current. */
    String CONFLICT = Definitions.CONFLICT;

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

    /** Returns whether a request that got this error may succeed later, possibly on another master. */
    static boolean isTemporary(String error) {
        return error.matches("(?s)(TRYAGAIN|LOADING|BUSY|CLUSTERDOWN|MASTERDOWN|READONLY)( .*)?");
    }

    /** Runs a task between commands after a delay, for a retry. */
    void after(long delayMillis, Runnable task);

    /**
     * The definitions in one version of the map. A flush of any master that has slots removes them all.
     *
     * @param entries ASCII text by name. The text {@code @name} refers to another entry, and is removed with it.
     * @param followed whether this shard has contributed the definitions that it had before
     */
    record Committed(long version, Map<String, String> entries, boolean followed) {}

    /** Returns null if the feature level is too low, or if the cluster has one shard and has never committed any. */
    @Nullable
    Committed definitions();

    /**
     * Changes entries if the expected ones are current. An empty text stands for a missing entry. Together they must be below 500 KB.
     *
     * @param follow sets {@link Committed#followed}
     * @param done receives the refusal or null, once this node's map shows the outcome
     */
    void define(
            Map<String, String> expected, Map<String, String> changed, boolean follow, Consumer<@Nullable String> done);
}
