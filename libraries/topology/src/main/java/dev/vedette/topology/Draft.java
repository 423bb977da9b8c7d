package dev.vedette.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A mutable copy of a map, from which a later version is built. */
final class Draft {

    /** Ends the application of a change. */
    static final class Refused extends RuntimeException {
        Refused(String reason) {
            super(reason, null, false, false);
        }
    }

    final ClusterMap base;
    final long version;
    final Map<String, Node> nodes;
    final Map<String, Shard> shards;
    final List<SlotMark> marks;
    final List<Migration> migrations;
    WriteQuorum writeQuorum;
    List<String> voters;
    int featureLevel;
    Definitions definitions;

    @Nullable
    Group group;

    long currentEpoch;

    Draft(ClusterMap base, long version) {
        this.base = base;
        this.version = version;
        nodes = new TreeMap<>(base.nodes());
        shards = new TreeMap<>(base.shards());
        marks = new ArrayList<>(base.marks());
        migrations = new ArrayList<>(base.migrations());
        writeQuorum = base.writeQuorum();
        voters = base.voters();
        featureLevel = base.featureLevel();
        definitions = base.definitions();
        group = base.group();
        currentEpoch = base.currentEpoch();
    }

    static void require(boolean condition, String refusal) {
        if (!condition) {
            throw new Refused(refusal);
        }
    }

    void requireLevel(int level) {
        require(featureLevel >= level, "This change needs feature level " + level);
    }

    Node node(String id) {
        Node node = nodes.get(id);
        if (node == null) {
            throw new Refused("Unknown node " + id);
        }
        return node;
    }

    Shard shard(String id) {
        Shard shard = shards.get(id);
        if (shard == null) {
            throw new Refused("Unknown shard " + id);
        }
        return shard;
    }

    /** Returns the shard, provided that it has not changed since the given version. */
    Shard shard(String id, long expectedVersion) {
        Shard shard = shard(id);
        require(shard.version() == expectedVersion, "The shard has changed in the meantime");
        return shard;
    }

    List<Node> nodesOf(String shardId) {
        return nodes.values().stream()
                .filter(node -> node.shardId().equals(shardId))
                .toList();
    }

    void put(Node node) {
        nodes.put(node.id(), node);
    }

    /** Stores the shard with a new version, which invalidates every change computed from the former one. */
    void put(Shard shard) {
        shards.put(shard.id(), shard.withVersion(version));
    }

    void removeShard(String id) {
        abortMigrations(id);
        marks.removeIf(mark -> mark.shardId().equals(id) || mark.peerShardId().equals(id));
        shards.remove(id);
    }

    void abortMigrations(String shardId) {
        migrations.removeIf(migration -> migration.touches(shardId));
    }

    long nextEpoch() {
        return ++currentEpoch;
    }

    /** Returns the changed map, or the original instance if nothing differs. */
    ClusterMap build() {
        boolean same = nodes.equals(base.nodes())
                && shards.equals(base.shards())
                && marks.equals(base.marks())
                && migrations.equals(base.migrations())
                && writeQuorum.equals(base.writeQuorum())
                && voters.equals(base.voters())
                && definitions.equals(base.definitions())
                && Objects.equals(group, base.group())
                && featureLevel == base.featureLevel();
        return same ? base : toMap();
    }

    ClusterMap toMap() {
        String id = base.clusterId();
        boolean sharded = base.sharded();
        return new ClusterMap(
                id,
                version,
                currentEpoch,
                sharded,
                writeQuorum,
                nodes,
                shards,
                marks,
                migrations,
                voters,
                featureLevel,
                definitions,
                group);
    }
}
