package dev.vedette.store.state.memory;

import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.stats.ServerStats;
import java.util.function.Consumer;

/** The memory accounting of one server. */
public final class MemoryState {

    public final MemoryUse usage;
    public final MemoryHeadroom headroom;
    public final SizingLog sizing;
    public final TableLimits tables;
    public final ClientMemory clients;
    /** Notified when serving a client throws an OutOfMemoryError. */
    private Consumer<OutOfMemoryError> outOfMemory = error -> {};

    public MemoryState(Instance instance, Dataset dataset, ClientRegistry registry, ServerStats stats) {
        ClientBytes bytes = new ClientBytes(registry, instance.clock, dataset.keyspace);
        usage = new MemoryUse(dataset, bytes, instance);
        headroom = new MemoryHeadroom(usage, instance.clock, instance.log);
        sizing = new SizingLog(instance, usage);
        tables = new TableLimits(instance, usage, headroom, bytes);
        clients = new ClientMemory(registry, bytes, usage, headroom, instance, stats);
    }

    public void onOutOfMemory(Consumer<OutOfMemoryError> listener) {
        outOfMemory = listener;
    }

    public void reportOutOfMemory(OutOfMemoryError error) {
        outOfMemory.accept(error);
    }
}
