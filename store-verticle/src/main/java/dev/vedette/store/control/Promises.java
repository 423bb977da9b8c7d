package dev.vedette.store.control;

import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumEvent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The node's durable promises to the voters: it accepts one founding only, and no map from before a fence. */
final class Promises {

    private final Instance instance;
    private final Dataset dataset;
    private final QuorumDriver driver;
    private final StateFile file;
    private @Nullable Founding founding;
    private boolean foundingStored;

    Promises(Instance instance, Dataset dataset, QuorumDriver driver, StateFile file) {
        this.instance = instance;
        this.dataset = dataset;
        this.driver = driver;
        this.file = file;
    }

    /** Replaces the accepted founding with the stored one, or forgets it. */
    void reset(@Nullable Founding stored) {
        founding = stored;
        foundingStored = stored != null;
    }

    /** Forgets a founding whose group has ended or has lost to another. */
    void mapAccepted(ClusterMap map) {
        if (founding != null && (map.released() || !founding.clusterId().equals(map.clusterId()))) {
            reset(null);
        }
    }

    /** Returns the accepted founding, even if it is not on disk yet. */
    @Nullable
    Founding accepted() {
        return founding;
    }

    void found(Founding proposed, @Nullable ClusterMap current, Consumer<@Nullable String> done) {
        if (founding == null) {
            String refusal = foundingRefusal(proposed.map(), current);
            if (refusal != null) {
                done.accept(refusal);
                return;
            }
            founding = proposed;
        }
        file.save(error -> {
            foundingStored |= error == null && founding != null;
            done.accept(error);
        });
    }

    private @Nullable String foundingRefusal(ClusterMap first, @Nullable ClusterMap map) {
        ClusterMap last = driver.state().map();
        if (map != null && !isLone()) {
            return "This node already belongs to cluster " + map.clusterId();
        }
        if (map == null && last != null && last.clusterId().equals(first.clusterId())) {
            return "This group has left quorum mode";
        }
        if (first.sharded() != instance.config.getBool("cluster-enabled")) {
            return "The map does not match this server's cluster-enabled";
        }
        if (!driver.isStarted() || dataset.replication.isReplica()) {
            return "Only a master that has loaded its data can found a group";
        }
        if (!first.sharded() && !driver.wantedQuorum().enabled()) {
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
