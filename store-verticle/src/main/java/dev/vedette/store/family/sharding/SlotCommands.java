package dev.vedette.store.family.sharding;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.controller.agent.SlotSteps;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.command.Call;
import dev.vedette.store.sharding.ClusterState;
import dev.vedette.store.sharding.MapChanges;
import dev.vedette.store.sharding.SlotLayout;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The CLUSTER subcommands that inspect slots or change their owners. */
record SlotCommands(ClusterState state, MapChanges changes, SlotSteps steps) {
    private static final int SCAN_STEP = 1024;

    void keySlot(Call call) {
        call.out().integer(HashSlot.of(call.bytes(2)));
    }

    void countKeys(Call call) {
        long slot = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        if (slot < 0 || slot >= HashSlot.COUNT) {
            call.fail("ERR Invalid slot");
        } else {
            call.out().integer(call.db().slotSize((int) slot));
        }
    }

    void getKeys(Call call) {
        long slot = call.integerArg(2);
        long count = call.failed() ? 0 : call.integerArg(3);
        if (call.failed()) {
            return;
        }
        if (slot < 0 || slot >= HashSlot.COUNT || count < 0) {
            call.fail("ERR Invalid slot or number of keys");
            return;
        }
        long wanted = Math.min(count, call.db().slotSize((int) slot));
        List<byte[]> keys = new ArrayList<>();
        long cursor = 0;
        while (keys.size() < wanted) {
            long step = Math.min(SCAN_STEP, wanted - keys.size());
            cursor = call.db().scanSlot((int) slot, cursor, step, entry -> keys.add(Entries.key(entry)));
        }
        call.out().array(wanted);
        keys.stream().limit(wanted).forEach(call.out()::bulk);
    }

    void addSlots(Call call) {
        BitSet slots = slotArgs(call, true);
        Shard own = slots == null ? null : ownShard(call, "ADDSLOTS");
        if (slots != null && own != null) {
            changes.commit(call, new MapChange.AddSlots(own.id(), SlotSet.of(slots)));
        }
    }

    /**
     * In Redis, a node that deletes another master's slot soon learns the owner again. Outside a transaction, which may
     * go on to take the slot, such a slot therefore keeps its owner unless that has failed.
     */
    void deleteSlots(Call call) {
        BitSet slots = slotArgs(call, false);
        if (slots == null) {
            return;
        }
        SlotLayout layout = state.layout();
        for (Shard shard : layout.map().shards().values()) {
            if (!call.inTransaction()
                    && !shard.ledBy(layout.nodeId())
                    && !layout.map().masterOf(shard).failed()) {
                slots.andNot(shard.slots().bits());
            }
        }
        if (slots.isEmpty()) {
            call.out().ok();
        } else {
            changes.commit(call, new MapChange.DeleteSlots(SlotSet.of(slots)));
        }
    }

    void flushSlots(Call call) {
        Shard own = state.layout().shard();
        if (call.db().size() > 0) {
            call.fail("ERR DB must be empty to perform CLUSTER FLUSHSLOTS.");
        } else if (own == null || !state.layout().isMaster()) {
            call.out().ok();
        } else {
            changes.commit(call, new MapChange.DeleteSlots(own.slots()));
        }
    }

    void setSlot(Call call) {
        Shard own = ownShard(call, "SETSLOT");
        int slot = own == null ? -1 : slotArg(call, 2);
        if (own == null || call.failed()) {
            return;
        }
        Args args = call.args();
        if (args.count() == 5 && (args.is(3, "migrating") || args.is(3, "importing"))) {
            Shard peer = masterArg(call, "ERR I don't know about node ");
            if (peer != null
                    && peer.id().equals(own.id())
                    && args.is(3, "importing") == !state.layout().owns(slot)) {
                call.fail("ERR A slot cannot move between a node and itself");
            } else if (peer != null) {
                mark(call, new SlotMark(slot, own.id(), args.is(3, "importing"), peer.id()));
            }
        } else if (args.count() == 4 && args.is(3, "stable")) {
            changes.commit(call, new MapChange.UnmarkSlot(slot, own.id()));
        } else if (args.count() == 5 && args.is(3, "node")) {
            assign(call, slot, own);
        } else {
            call.fail("ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP");
        }
    }

    private void mark(Call call, SlotMark mark) {
        if (call.mayBlock()) {
            changes.run(call, (_, done) -> steps.mark(mark, done));
        } else {
            changes.commit(call, new MapChange.MarkSlot(mark));
        }
    }

    private void assign(Call call, int slot, Shard own) {
        Shard to = masterArg(call, "ERR Unknown node ");
        if (to == null) {
            return;
        }
        String refusal = steps.assignmentRefusal(slot, to.id());
        if (refusal != null) {
            call.fail("ERR " + refusal);
            return;
        }
        if (to.id().equals(own.id())) {
            state.claim(slot);
        }
        if (call.mayBlock()) {
            changes.run(call, (awaited, done) -> steps.assign(slot, to.id(), awaited, done));
        } else {
            changes.commit(call, new MapChange.AssignSlot(slot, to.id()));
        }
    }

    /** Returns the shard that this node leads, or fails the call. */
    private @Nullable Shard ownShard(Call call, String subcommand) {
        if (!state.layout().isMaster()) {
            call.fail("ERR Please use " + subcommand + " only with masters.");
            return null;
        }
        return state.layout().shard();
    }

    /** Returns the shard of the master that SETSLOT's last argument names, or fails the call. */
    private @Nullable Shard masterArg(Call call, String unknown) {
        String id = call.args().latin(4);
        Shard shard = state.layout().map().shardOf(id);
        if (shard == null || !shard.ledBy(id)) {
            call.fail(shard == null ? unknown + id : "ERR Target node is not a master");
            return null;
        }
        return shard;
    }

    static int slotArg(Call call, int arg) {
        return (int) call.integerArg(arg, 0, HashSlot.COUNT - 1, Errors.INVALID_SLOT);
    }

    /** Parses single slots or pairs of range bounds, or fails the call and returns null. */
    private @Nullable BitSet slotArgs(Call call, boolean adding) {
        boolean ranges = call.command().name().endsWith("range");
        if (ranges && call.argc() % 2 != 0) {
            call.fail(Errors.arity(call.command().fullName()));
        }
        for (int arg = 2; arg < call.argc() && !call.failed() && !ranges; arg++) {
            slotArg(call, arg);
        }
        BitSet slots = new BitSet();
        for (int arg = 2; arg < call.argc() && !call.failed(); arg += ranges ? 2 : 1) {
            int first = slotArg(call, arg);
            int last = call.failed() || !ranges ? first : slotArg(call, arg + 1);
            if (!call.failed() && first > last) {
                call.fail("ERR start slot number " + first + " is greater than end slot number " + last);
            }
            for (int slot = first; slot <= last && !call.failed(); slot++) {
                // An earlier command of a transaction may have changed the owner; the map's rules then decide.
                if (!call.inTransaction() && adding == (state.layout().owner(slot) != null)) {
                    call.fail("ERR Slot " + slot + (adding ? " is already busy" : " is already unassigned"));
                } else if (slots.get(slot)) {
                    call.fail("ERR Slot " + slot + " specified multiple times");
                }
                slots.set(slot);
            }
        }
        return call.failed() ? null : slots;
    }
}
