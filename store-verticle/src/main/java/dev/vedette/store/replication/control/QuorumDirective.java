package dev.vedette.store.replication.control;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.change.ControlState;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.Timers;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.WriteQuorum;
import io.vertx.core.Promise;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Keeps {@code write-quorum}, the configuration file and the map in agreement. */
final class QuorumDirective {

    /** The rewrite competes for the CPU and the disk, so it waits until the replicas and clients have reconnected. */
    private static final long REWRITE_DELAY_MILLIS = 500;

    private final Instance instance;
    private final Roles roles;
    private Runnable rewriteConfig = () -> {};
    private Timers.@Nullable Timer rewriteTimer;
    private @Nullable WriteQuorum rewrittenQuorum;

    QuorumDirective(Instance instance, Roles roles) {
        this.instance = instance;
        this.roles = roles;
    }

    /** Takes the value from the stored map at start-up. */
    void restore(ControlAgent agent) {
        ClusterMap stored = agent.map();
        if (stored != null) {
            rewrittenQuorum = agent.store().wantedQuorum();
            instance.config.assign("write-quorum", stored.writeQuorum().toString());
        }
    }

    void rewriteWith(Runnable rewrite) {
        rewriteConfig = rewrite;
    }

    /** Handles CONFIG SET. Returns null, or the reason for refusing it. */
    @Nullable
    String changed(ControlAgent agent, ControlState control) {
        ClusterMap map = agent.map();
        WriteQuorum wanted = agent.store().wantedQuorum();
        if (map == null) {
            agent.refresh();
            roles.notifySentinels();
        } else if (!wanted.equals(map.writeQuorum()) || agent.isPending(MapChange.SetWriteQuorum.class)) {
            if (agent.store().replication().isReplica() && !map.sharded()) {
                return "the write quorum applies to the whole replication group; change it on the master";
            }
            Promise<Void> commit = Promise.promise();
            control.quorumChangeSubmitted(commit.future());
            agent.submit(new MapChange.SetWriteQuorum(wanted), error -> {
                ClusterMap now = agent.state().map();
                if (error != null && now != null && !now.writeQuorum().equals(wanted)) {
                    instance.log.log(Level.WARNING, "write-quorum " + wanted + " was not applied: " + error);
                    instance.clock.after(1, () -> commit.tryFail("write-quorum was not changed: " + error));
                } else {
                    instance.clock.after(
                            1, commit::tryComplete); // the client must not resume while the map is being applied
                }
            });
        }
        return null;
    }

    /** Makes CONFIG GET and the configuration file show the map's write quorum. */
    void follow(ControlAgent agent, ClusterMap map) {
        if (!agent.isPending(MapChange.SetWriteQuorum.class)) {
            instance.config.assign("write-quorum", map.writeQuorum().toString());
        }
        if (!map.writeQuorum().equals(rewrittenQuorum)) {
            rewrittenQuorum = map.writeQuorum();
            rewriteConfigSoon();
        }
    }

    void rewriteConfigSoon() {
        if (rewriteTimer == null
                && instance.config.file() != null
                && !instance.config.getBool("cluster-enabled")
                && !instance.config.group().isNode()) {
            rewriteTimer = instance.clock.after(REWRITE_DELAY_MILLIS, () -> {
                rewriteTimer = null;
                rewriteConfig.run();
            });
        }
    }
}
