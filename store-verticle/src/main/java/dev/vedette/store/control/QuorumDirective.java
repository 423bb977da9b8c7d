package dev.vedette.store.control;

import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.instance.Timers;
import dev.vedette.store.role.Roles;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.WriteQuorum;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Keeps {@code write-quorum}, the configuration file and the map in agreement. */
final class QuorumDirective {

    /** The rewrite competes for the CPU and the disk, so it waits until the replicas and clients have reconnected. */
    private static final long REWRITE_DELAY_MILLIS = 500;

    private final Instance instance;
    private final Dataset dataset;
    private final Roles roles;
    private final QuorumDriver driver;
    private final Proposer proposer;
    private Runnable rewriteConfig = () -> {};
    private Timers.@Nullable Timer rewriteTimer;
    private @Nullable WriteQuorum rewrittenQuorum;

    QuorumDirective(Instance instance, Dataset dataset, Roles roles, QuorumDriver driver, Proposer proposer) {
        this.instance = instance;
        this.dataset = dataset;
        this.roles = roles;
        this.driver = driver;
        this.proposer = proposer;
    }

    /** Takes the value from the stored map at start-up. */
    void restore(ClusterMap stored) {
        rewrittenQuorum = driver.wantedQuorum();
        instance.config.assign("write-quorum", stored.writeQuorum().toString());
    }

    void rewriteWith(Runnable rewrite) {
        rewriteConfig = rewrite;
    }

    /** Handles CONFIG SET. Returns null, or the reason for refusing it. */
    @Nullable
    String changed() {
        ClusterMap map = driver.map();
        WriteQuorum wanted = driver.wantedQuorum();
        if (map == null) {
            driver.directiveChanged();
            roles.notifySentinels();
        } else if (!wanted.equals(map.writeQuorum()) || proposer.isPending(MapChange.SetWriteQuorum.class)) {
            if (dataset.replication.isReplica() && !map.sharded()) {
                return "the write quorum applies to the whole replication group; change it on the master";
            }
            proposer.submit(new MapChange.SetWriteQuorum(wanted), error -> {
                ClusterMap now = driver.state().map();
                if (error != null && now != null && !now.writeQuorum().equals(wanted)) {
                    instance.log.log(Level.WARNING, "write-quorum " + wanted + " was not applied: " + error);
                }
            });
        }
        return null;
    }

    /** Makes CONFIG GET and the configuration file show the map's write quorum. */
    void follow(ClusterMap map) {
        if (!proposer.isPending(MapChange.SetWriteQuorum.class)) {
            instance.config.assign("write-quorum", map.writeQuorum().toString());
        }
        if (!map.writeQuorum().equals(rewrittenQuorum)) {
            rewrittenQuorum = map.writeQuorum();
            rewriteConfigSoon();
        }
    }

    void rewriteConfigSoon() {
        if (rewriteTimer == null && instance.config.file() != null && !instance.config.getBool("cluster-enabled")) {
            rewriteTimer = instance.clock.after(REWRITE_DELAY_MILLIS, () -> {
                rewriteTimer = null;
                rewriteConfig.run();
            });
        }
    }
}
