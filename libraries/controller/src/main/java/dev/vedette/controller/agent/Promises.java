package dev.vedette.controller.agent;

import dev.vedette.controller.FileSaver;
import dev.vedette.controller.Platform;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumState;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The node's durable state: its map, and its promises to accept one founding only and no map from before a fence. */
final class Promises {
    final FileSaver file;

    private final Store store;
    private final QuorumDriver driver;
    private @Nullable Founding founding;
    private boolean foundingStored;

    /** A first map that is being stored. The node obeys it only once a restart would remember it. */
    private @Nullable ClusterMap firstMap;

    Promises(Platform platform, Store store, QuorumDriver driver, LineageKeeper lineage, @Nullable Founding stored) {
        this.store = store;
        this.driver = driver;
        founding = stored;
        foundingStored = stored != null;
        file = new FileSaver(platform, () -> "the node's state to " + store.stateFile(), () -> {
            QuorumState state = driver.state();
            ClusterMap map = firstMap != null ? firstMap : state.map();
            StateFile contents = new StateFile(
                    StateFile.FORMAT, state.self().nodeId(), map, founding, state.fence(), lineage.stored());
            Path path = store.stateFile();
            return () -> platform.disk().replace(path, MapJson.write(contents) + "\n");
        });
    }

    void putFirst(ClusterMap map, Consumer<@Nullable String> done) {
        firstMap = map;
        file.save(error -> store.betweenScripts(() -> {
            if (error == null) {
                driver.step(new QuorumEvent.MapReceived(map));
            }
            firstMap = null;
            done.accept(error);
        }));
    }

    /** Stores the map, and forgets a founding whose group has ended or has lost to another. */
    void mapAccepted(ClusterMap map) {
        if (founding != null && (map.released() || !founding.clusterId().equals(map.clusterId()))) {
            founding = null;
            foundingStored = false;
        }
        file.save();
    }

    void found(Founding proposed, Consumer<@Nullable String> done) {
        String refusal = founding == null ? foundingRefusal(proposed.map()) : null;
        if (refusal != null) {
            done.accept(refusal);
            return;
        }
        founding = Objects.requireNonNullElse(founding, proposed);
        file.save(error -> {
            foundingStored |= error == null && founding != null;
            done.accept(error);
        });
    }

    private @Nullable String foundingRefusal(ClusterMap first) {
        ClusterMap map = firstMap != null ? firstMap : driver.map();
        ClusterMap last = driver.state().map();
        if (map != null && !isLone()) {
            return "This node already belongs to cluster " + map.clusterId();
        }
        if (map == null && last != null && last.clusterId().equals(first.clusterId())) {
            return "This group has left quorum mode";
        }
        if (first.sharded() != store.isSharded()) {
            return "The map does not match this server's cluster-enabled";
        }
        if (!driver.isStarted() || store.replication().isReplica()) {
            return "Only a master that has loaded its data can found a group";
        }
        if (!first.mayBelongTo(store.groupId())) {
            return "This node belongs to group " + store.groupId();
        }
        if (!first.sharded() && first.group() == null && !store.wantedQuorum().enabled()) {
            return "write-quorum is off on this server";
        }
        Shard shard = first.shardOf(driver.state().self().nodeId());
        return shard != null && shard.leader().equals(driver.state().self())
                ? null
                : "The map does not name this server's current start and copy as the master";
    }

    @Nullable
    Founding founding() {
        return foundingStored ? founding : null;
    }

    void fence(long generation, Consumer<@Nullable String> done) {
        ClusterMap map = driver.map();
        if (map == null) {
            done.accept(null);
        } else if (generation <= Math.max(map.generation(), driver.state().fence())) {
            done.accept("This node has already seen generation "
                    + Math.max(map.generation(), driver.state().fence()));
        } else {
            driver.step(new QuorumEvent.Fenced(generation));
            file.save(done);
        }
    }

    boolean isLone() {
        ClusterMap map = driver.map();
        return map != null
                && map.sharded()
                && founding == null
                && map.generation() == 0
                && map.voters().isEmpty()
                && map.nodes().size() == 1;
    }
}
