package dev.vedette.controller.agent;

import dev.vedette.controller.Platform;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes maps to the driver, but delays one that promotes this replica until a {@link CatchUp} has ended. Commands wait meanwhile.
 *
 * <p>This adds no state to the protocol: the result is the same as if the map had arrived later, and the former master's stream earlier.
 */
final class PromotionGate {
    /** A master that has sent nothing for longer may be lost. Its host is declared lost only after this time. */
    private static final long STREAMING_MS = 250;

    private record Pending(long epoch, CatchUp catchUp) {}

    private final Platform platform;
    private final Store store;
    private final QuorumDriver driver;
    private final List<ClusterMap> delayed = new ArrayList<>();
    private final List<Runnable> replies = new ArrayList<>();
    private @Nullable Pending pending;

    PromotionGate(Platform platform, Store store, QuorumDriver driver) {
        this.platform = platform;
        this.store = store;
        this.driver = driver;
    }

    /** Delivers a map between scripts. {@code done} waits for a catch-up, but not for a script. */
    void deliver(ClusterMap map, Runnable done) {
        store.betweenScripts(() -> receive(map));
        if (pending == null) {
            done.run();
        } else {
            replies.add(done);
        }
    }

    private void receive(ClusterMap map) {
        QuorumState state = driver.state();
        Shard was = state.shard();
        Shard shard = state.accepts(map) ? map.shardOf(state.self().nodeId()) : null;
        if (pending != null && shard != null && shard.epoch() > pending.epoch) {
            delayed.clear(); // the promotion has been superseded
            pending.catchUp.end();
        }
        if (pending != null) {
            delayed.add(map);
            return;
        }
        List<CatchUp.Source> sources =
                was != null && shard != null && shouldCatchUp(map, was, shard) ? sources(map, was, shard) : List.of();
        if (shard == null || sources.isEmpty()) {
            driver.step(new QuorumEvent.MapReceived(map));
        } else {
            begin(map, shard, sources);
        }
    }

    private boolean shouldCatchUp(ClusterMap map, Shard was, Shard shard) {
        QuorumState state = driver.state();
        // A forced recovery has chosen this copy as it is, and leaves it alone in the in-sync set.
        boolean forced = shard.phase() == Shard.Phase.ENFORCED && shard.inSync().size() == 1 && !state.inSync();
        return shard.leader().equals(state.self())
                && state.role() instanceof Role.Following
                && was.id().equals(shard.id())
                && !forced
                && !map.released()
                && driver.isStarted()
                && !store.condition().loading()
                && store.condition().offset() > 0;
    }

    /** With a write quorum, a server that is probably down has no confirmed write to add, so no client waits for it. */
    private List<CatchUp.Source> sources(ClusterMap map, Shard was, Shard shard) {
        List<CatchUp.Source> sources = new ArrayList<>();
        for (Node node : map.replicasOf(shard)) {
            CatchUp.Source source = source(node, was, shard);
            if (source.probablyUp() || shard.phase() != Shard.Phase.ENFORCED || shard.inSyncCopyOf(node.id()) != null) {
                sources.add(source);
            }
        }
        return sources;
    }

    private void begin(ClusterMap map, Shard shard, List<CatchUp.Source> sources) {
        Siblings siblings = store.replication().siblings();
        driver.preparePromotion();
        siblings.postponeCommands(true);
        CatchUp.Start start = new CatchUp.Start(map.clusterId(), shard.epoch(), store.replid(), store.offset());
        CatchUp catchUp = new CatchUp(platform.clock(), siblings, store::betweenScripts, start, this::release);
        pending = new Pending(shard.epoch(), catchUp);
        delayed.add(map);
        catchUp.begin(sources);
    }

    private CatchUp.Source source(Node node, Shard was, Shard shard) {
        Store.Replication replication = store.replication();
        HostPort address = new HostPort(node.endpoint().host(), replication.portOf(node.endpoint()));
        boolean member = shard.phase() == Shard.Phase.OFF || shard.inSyncCopyOf(node.id()) != null;
        if (!was.ledBy(node.id())) {
            return new CatchUp.Source(address, member && !node.failed(), false);
        }
        boolean linked = store.condition().linked();
        boolean streaming = linked && replication.siblings().masterIdleMs() < STREAMING_MS;
        return new CatchUp.Source(address, streaming, linked);
    }

    private void release() {
        pending = null;
        while (!delayed.isEmpty()) {
            driver.step(new QuorumEvent.MapReceived(delayed.removeFirst()));
        }
        driver.endPromotion();
        store.replication().siblings().postponeCommands(false);
        while (!replies.isEmpty()) {
            replies.removeFirst().run();
        }
    }
}
