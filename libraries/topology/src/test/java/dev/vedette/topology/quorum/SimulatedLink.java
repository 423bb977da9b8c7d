package dev.vedette.topology.quorum;

import dev.vedette.topology.Copy;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A replication connection. It keeps its order, and either end can close it without the other noticing at once. */
final class SimulatedLink {

    sealed interface Message {}

    record Handshake(History history) implements Message {}

    record FullSync() implements Message {}

    record Stream(History history) implements Message {}

    record Ack(Copy copy, long offset) implements Message {}

    record Close() implements Message {}

    final SimulatedNode replica;
    final SimulatedNode master;
    final long epoch;
    final ArrayDeque<Message> toMaster = new ArrayDeque<>();
    final ArrayDeque<Message> toReplica = new ArrayDeque<>();

    /** The copy that last acknowledged on this link. */
    @Nullable
    Copy copy;

    SimulatedLink(SimulatedNode replica, SimulatedNode master, long epoch) {
        this.replica = replica;
        this.master = master;
        this.epoch = epoch;
    }
}
