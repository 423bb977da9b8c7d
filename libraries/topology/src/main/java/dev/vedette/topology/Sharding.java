package dev.vedette.topology;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the operator wants of a sharded group. The map's nodes and shards show how far the voters have got with it.
 *
 * @param draining the hosts that are giving up their servers, and are removed afterwards
 */
public record Sharding(int shards, Set<String> draining) {
    /** The name of the number of shards, as a flag of the founders and as a setting. */
    public static final String SHARDS = "shards";

    public static final int COPIES = 3;
    public static final int SHARDS_MAX = 256;
    public static final int SERVERS_PER_HOST_MAX = 32;

    public Sharding {
        draining = Collections.unmodifiableSet(new TreeSet<>(draining));
    }

    /** Parses a number of shards. Throws IllegalArgumentException with a message for the user. */
    public static int parseCount(String text) {
        if (!text.matches("[1-9][0-9]{0,2}") || Integer.parseInt(text) > SHARDS_MAX) {
            throw new IllegalArgumentException("The number of shards must be between 1 and " + SHARDS_MAX);
        }
        return Integer.parseInt(text);
    }

    /** Returns how many servers the fullest host runs if the copies are spread evenly. */
    public static int serversPerHost(int shards, int hosts) {
        return Math.ceilDiv(COPIES * shards, hosts);
    }

    /** Returns why this many hosts cannot run this many shards, or null. */
    public static @Nullable String objection(int shards, int hosts) {
        if (hosts < COPIES) {
            return "Each shard needs three hosts. Start a node on another host first.";
        }
        return serversPerHost(shards, hosts) > SERVERS_PER_HOST_MAX
                ? "A host runs at most " + SERVERS_PER_HOST_MAX + " servers, so " + shards + " shards need "
                        + Math.ceilDiv(COPIES * shards, SERVERS_PER_HOST_MAX) + " hosts."
                : null;
    }

    /** Returns the shards that stay. Their ids sort in the order of their creation, and the newest ones retire. */
    public List<Shard> staying(ClusterMap map) {
        return map.shards().values().stream().limit(shards).toList();
    }

    /** Returns the moves that give the staying shards equal shares of the slots. */
    public List<Rebalancing.Move> moves(ClusterMap map, int batchSlots) {
        List<Rebalancing.Share> shares = new ArrayList<>();
        map.shards()
                .forEach((id, shard) ->
                        shares.add(new Rebalancing.Share(id, shard.slots(), shares.size() < shards ? 1 : 0)));
        return Rebalancing.plan(shares, batchSlots);
    }

    Sharding withDraining(String host, boolean value) {
        Set<String> hosts = new TreeSet<>(draining);
        hosts.remove(host);
        if (value) {
            hosts.add(host);
        }
        return new Sharding(shards, hosts);
    }
}
