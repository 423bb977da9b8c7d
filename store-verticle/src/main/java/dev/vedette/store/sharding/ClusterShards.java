package dev.vedette.store.sharding;

import dev.vedette.store.extension.Shards;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Definitions;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.wire.resp.Reply;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Presents the current map to extensions. */
final class ClusterShards implements Shards {

    private final ClusterState state;
    private final MapChanges changes;
    private final HeldSlots heldSlots;
    private final BooleanSupplier hasMasterData;
    private final PeerRequests requests;

    /** @param hasMasterData returns false while this node replicates another one or loads its data */
    ClusterShards(MapChanges changes, HeldSlots heldSlots, BooleanSupplier hasMasterData, PeerRequests requests) {
        this.changes = changes;
        state = changes.state();
        this.heldSlots = heldSlots;
        this.hasMasterData = hasMasterData;
        this.requests = requests;
    }

    @Override
    public List<Shard> all() {
        SlotLayout layout = state.layout();
        ClusterMap map = layout.map();
        return map.shards().values().stream()
                .map(shard -> {
                    Node master = map.masterOf(shard);
                    return new Shard(
                            master.id(),
                            state.endpoint(master).toString(),
                            shard.slots().bits(),
                            shard.equals(layout.shard()));
                })
                .toList();
    }

    /** A slot that is being moved key by key has keys on two nodes, so neither of them serves it. */
    @Override
    public boolean serves(BitSet slots) {
        return (state.isUp() || state.allowsReadsWhenDown())
                && hasMasterData.getAsBoolean()
                && state.layout().areSettledHere(slots)
                && !(heldSlots.isActive() && slots.stream().anyMatch(heldSlots::contains));
    }

    @Override
    public boolean isMigrating() {
        SlotLayout layout = state.layout();
        return heldSlots.isActive()
                || !layout.marks().isEmpty()
                || !layout.map().migrations().isEmpty();
    }

    @Override
    public void send(Shard shard, List<byte[]> command, long timeoutMillis, Consumer<Reply> reply) {
        requests.send(shard.masterId(), command.toArray(byte[][]::new), timeoutMillis, reply);
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        requests.after(delayMillis, task);
    }

    @Override
    public @Nullable Committed definitions() {
        ClusterMap map = state.layout().map();
        Set<String> followers = map.definitions().followers();
        // The standby of a group of nodes takes the definitions from the map, even of a single shard.
        boolean alone = map.shards().size() == 1 && followers.isEmpty() && map.group() == null;
        if (map.featureLevel() < FeatureLevel.DEFINITIONS || alone) {
            return null;
        }
        boolean flushed = changes.agent().isPending(MapChange.ClearDefinitions.class);
        return new Committed(
                map.version(), flushed ? Map.of() : map.definitions().entries(), followers.contains(shardId()));
    }

    @Override
    public void define(
            Map<String, String> expected,
            Map<String, String> changed,
            boolean follow,
            Consumer<@Nullable String> done) {
        MapChange change =
                new MapChange.Define(expected, new Definitions(changed, follow ? Set.of(shardId()) : Set.of()));
        changes.agent().submit(change, refusal -> changes.betweenCommands().execute(() -> done.accept(refusal)));
    }

    private String shardId() {
        var own = state.layout().shard();
        return own == null ? "" : own.id();
    }
}
