package dev.vedette.store.sharding.migration;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.syntax.RandomId;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotRange;
import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Validates the requests that begin migrations, with the errors of Valkey and of Redis. */
final class MigrationRequests {

    private static final int NODE_ID_LENGTH = 40;

    /** Ends the validation with an error reply. */
    static final class Invalid extends Exception {
        private static final long serialVersionUID = 1L;

        Invalid(String error) {
            super(error, null, false, false);
        }
    }

    private MigrationRequests() {}

    /** Parses {@code CLUSTER MIGRATESLOTS SLOTSRANGE first last... NODE id...}, sent to the source. */
    static List<Migration> exports(Args args, ClusterMap map, Shard own) throws Invalid {
        List<Migration> migrations = new ArrayList<>();
        for (int at = 2; at < args.count(); at += 2) {
            require(args.is(at++, "slotsrange"), Errors.SYNTAX);
            List<SlotRange> ranges = new ArrayList<>();
            for (; at < args.count() && args.isInteger(at); at += 2) {
                require(at + 1 < args.count(), "ERR No end slot for final slot range");
                ranges.add(valkeyRange(slot(args, at), slot(args, at + 1), ranges));
            }
            require(!ranges.isEmpty(), "ERR No slot ranges specified");
            SlotSet slots = new SlotSet(ranges);
            Shard source = owner(map, slots, "ERR Requested slots span multiple shards");
            require(source.id().equals(own.id()), "ERR Slots are not served by this node.");
            require(
                    migrations.stream()
                            .allMatch(other -> other.slots().intersection(slots).isEmpty()),
                    "ERR Slot ranges in migrations overlap");
            require(at + 1 < args.count() && args.is(at, "node"), Errors.SYNTAX);
            migrations.add(migration(own, target(map, own, args.text(at + 1)), slots));
        }
        return migrations;
    }

    private static SlotRange valkeyRange(int first, int last, List<SlotRange> earlier) throws Invalid {
        require(first <= last, "ERR Start slot number " + first + " is greater than end slot number " + last + ".");
        for (SlotRange other : earlier) {
            require(
                    last < other.first() || first > other.last(),
                    "ERR Slot range " + first + "-" + last + " overlaps with previous range " + other.first() + "-"
                            + other.last() + ".");
        }
        return new SlotRange(first, last);
    }

    private static Shard target(ClusterMap map, Shard own, String nodeId) throws Invalid {
        require(nodeId.length() == NODE_ID_LENGTH, "ERR Invalid node name: " + nodeId);
        Shard target = map.shardOf(nodeId);
        if (target == null) {
            throw new Invalid("ERR Unknown node name: " + nodeId);
        }
        require(!own.ledBy(nodeId), "ERR Target node can not be this node.");
        require(target.ledBy(nodeId), "ERR Target node is not a primary");
        return target;
    }

    /** Parses {@code CLUSTER MIGRATION IMPORT first last...}, sent to the target. */
    static Migration importing(Args args, ClusterMap map, Shard own) throws Invalid {
        require(args.count() % 2 == 1, Errors.arity("cluster|migration"));
        BitSet bits = new BitSet();
        for (int at = 3; at < args.count(); at += 2) {
            int first = slot(args, at);
            int last = slot(args, at + 1);
            require(first <= last, "ERR start slot number " + first + " is greater than end slot number " + last);
            int repeated = bits.nextSetBit(first);
            require(repeated < 0 || repeated > last, "ERR Slot " + repeated + " specified multiple times");
            bits.set(first, last + 1);
        }
        SlotSet slots = SlotSet.of(bits);
        Shard source = owner(map, slots, "ERR slots belong to different source nodes");
        require(!source.id().equals(own.id()), "ERR this node is already the owner of the slot range");
        require(!map.masterOf(source).failed(), "ERR The source node is down");
        return migration(source, own, slots);
    }

    private static Migration migration(Shard source, Shard target, SlotSet slots) {
        return new Migration(RandomId.next(), source.id(), target.id(), slots);
    }

    private static Shard owner(ClusterMap map, SlotSet slots, String severalOwners) throws Invalid {
        for (Shard shard : map.shards().values()) {
            if (shard.slots().contains(slots.first())) {
                require(slots.minus(shard.slots()).isEmpty(), severalOwners);
                return shard;
            }
        }
        throw new Invalid("ERR Slot " + slots.first() + " has no node served");
    }

    private static int slot(Args args, int arg) throws Invalid {
        require(
                args.isInteger(arg) && args.integer(arg) >= 0 && args.integer(arg) < SlotSet.SLOTS,
                Errors.INVALID_SLOT);
        return (int) args.integer(arg);
    }

    static void require(boolean condition, String error) throws Invalid {
        if (!condition) {
            throw new Invalid(error);
        }
    }
}
