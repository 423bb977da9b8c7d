package dev.vedette.controller.agent;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the CLUSTER SETSLOT steps of a key-by-key move on a master. A step succeeds only once a committed map shows it.
 * Callbacks receive null or an error, as those of {@link ControlAgent} do.
 *
 * @param hasKeys returns whether this node stores keys of a slot
 */
public record SlotSteps(ControlAgent agent, IntPredicate hasKeys) {
    private static final String REPLACED =
            "This master was replaced while the slot was being moved; run 'redis-cli --cluster fix'";

    /** Runs SETSLOT with MIGRATING or IMPORTING. */
    public void mark(SlotMark mark, Consumer<@Nullable String> done) {
        // A replaced master may lack keys of the slot, so the client must not go on to list them here.
        agent.submit(
                new MapChange.MarkSlot(mark),
                refusal -> done.accept(refusal == null && !leads(mark.shardId()) ? REPLACED : refusal));
    }

    /** Returns why this node may not give the slot to that shard, or null. */
    public @Nullable String assignmentRefusal(int slot, String shardId) {
        return givesAway(slot, shardId) && hasKeys.test(slot)
                ? "Can't assign hashslot " + slot + " to a different node while I still hold keys for this hash slot."
                : null;
    }

    /** Returns whether the shard owns the slot, and no shard has a mark for it. */
    private boolean isAssigned(int slot, String shardId) {
        Shard owner = owner(slot);
        return owner != null
                && owner.id().equals(shardId)
                && map().marks().stream().noneMatch(mark -> mark.slot() == slot);
    }

    /**
     * Runs SETSLOT with NODE. Tools send it to every master, and only the first one needs a commit.
     *
     * @param awaited returns whether the client still waits. Only then is a change repeated on a newer map.
     */
    public void assign(int slot, String shardId, BooleanSupplier awaited, Consumer<@Nullable String> done) {
        String localRefusal = assignmentRefusal(slot, shardId);
        if (localRefusal != null || isAssigned(slot, shardId)) {
            done.accept(localRefusal);
            return;
        }
        Shard owner = owner(slot);
        boolean taking = leads(shardId);
        boolean giving = givesAway(slot, shardId);
        agent.submit(assignment(slot, owner, shardId), refusal -> {
            if (taking && !leads(shardId)) {
                done.accept(REPLACED);
            } else if (refusal == null || isAssigned(slot, shardId)) {
                done.accept(giving && hasKeys.test(slot) ? keysLeftBehind(slot) : null);
            } else if (giving && !leads(Objects.requireNonNull(owner).id())) {
                done.accept(REPLACED);
            } else if (!Objects.equals(owner, owner(slot)) && awaited.getAsBoolean()) {
                assign(slot, shardId, awaited, done);
            } else {
                done.accept(refusal);
            }
        });
    }

    /** Compares and sets the owner where the map's rules can, so that a delayed request cannot undo a later move. */
    private MapChange assignment(int slot, @Nullable Shard owner, String shardId) {
        return owner == null || owner.id().equals(shardId) || map().featureLevel() < FeatureLevel.COPY_SUCCESSION
                ? new MapChange.AssignSlot(slot, shardId)
                : new MapChange.TransferSlots(SlotSet.of(slot, slot), owner.id(), owner.version(), shardId);
    }

    private static String keysLeftBehind(int slot) {
        return "Slot " + slot + " was assigned, but keys were written to it here in the meantime; run"
                + " 'redis-cli --cluster fix' with --cluster-search-multiple-owners";
    }

    private boolean givesAway(int slot, String shardId) {
        Shard owner = owner(slot);
        return owner != null && leads(owner.id()) && !owner.id().equals(shardId);
    }

    private boolean leads(String shardId) {
        Shard shard = map().shards().get(shardId);
        return shard != null && shard.ledBy(agent.nodeId());
    }

    private @Nullable Shard owner(int slot) {
        return map().shards().values().stream()
                .filter(shard -> shard.slots().contains(slot))
                .findAny()
                .orElse(null);
    }

    private ClusterMap map() {
        return Objects.requireNonNull(agent.map());
    }
}
