package dev.vedette.topology.migration;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.SlotSet;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** The keys that clients may rely on, and the invariants that protect them. */
final class Promises {

    /** A broken invariant. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Violation(String message) {
            super(message);
        }
    }

    /** Keys whose write was acknowledged, and that no client has tried to delete since. */
    BigInteger written = BigInteger.ZERO;
    /** Keys whose deletion was acknowledged. A key is never written twice. */
    BigInteger deleted = BigInteger.ZERO;

    /** The written keys that a migration has moved. Even a failover without a write quorum must keep them. */
    private BigInteger moved = BigInteger.ZERO;

    private BigInteger withdrawn = BigInteger.ZERO;

    void acknowledged(Data.Change change) {
        if (change.kind() == Data.Kind.DELETE) {
            deleted = deleted.or(change.keys());
        } else if (change.kind() != Data.Kind.SET_WITH_TTL) {
            written = written.or(change.keys().andNot(withdrawn));
        }
    }

    void deleting(BigInteger keys) {
        withdrawn = withdrawn.or(keys);
        written = written.andNot(keys);
    }

    void migrated(SlotSet slots) {
        moved = moved.or(written.and(Data.mask(slots)));
    }

    /** Asynchronous replication may lose the writes that a shard has accepted itself. */
    void failedOverWithoutQuorum(SlotSet slots) {
        written = written.andNot(Data.mask(slots).andNot(moved));
        deleted = deleted.andNot(Data.mask(slots));
    }

    void check(ClusterMap map, List<SimulatedNode> nodes) {
        for (int slot = 0; slot < Data.SLOTS; slot++) {
            SimulatedNode writer = null;
            for (SimulatedNode node : nodes) {
                if (!node.leadsIn(map)) {
                    continue;
                }
                if (node.isCurrentIn(map) && node.serves(slot, true)) {
                    require(writer == null, () -> "two nodes accept writes for one slot");
                    writer = node;
                }
                if (Objects.requireNonNull(map.shardOf(node.id())).slots().contains(slot)) {
                    observed(node, slot, node.data.keys, written, deleted);
                }
            }
        }
    }

    /** Checks a slot's keys against the promises that had been made at some time. */
    void observed(SimulatedNode node, int slot, BigInteger keys, BigInteger wasWritten, BigInteger wasDeleted) {
        BigInteger missing = wasWritten.andNot(withdrawn).and(Data.mask(slot)).andNot(keys);
        require(missing.signum() == 0, () -> node + " lacks key " + missing.getLowestSetBit());
        BigInteger revived = wasDeleted.and(Data.mask(slot)).and(keys);
        require(revived.signum() == 0, () -> node + " has the deleted key " + revived.getLowestSetBit());
    }

    private static void require(boolean condition, Supplier<String> message) {
        if (!condition) {
            throw new Violation(message.get());
        }
    }
}
