package dev.vedette.store.replication.control;

import dev.vedette.controller.agent.Store;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryUse;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.topology.Impairment;
import java.io.File;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports the server's memory, disk space and scripts to the agent. */
final class ServerResources implements Store.Resources {
    private static final long MIN_FREE_DISK_BYTES = 1 << 20;
    private static final long DISK_CHECK_MILLIS = 1000;
    private static final double MAX_MEMORY_SHARE = 0.9;

    private final Instance instance;
    private final Dataset dataset;
    private final Dispatcher dispatcher;
    private final MemoryUse memory;
    private final ServerStats stats;
    private final SnapshotEnvironment environment;
    private long diskCheckedMillis;
    private volatile boolean checkingDisk;
    private volatile boolean diskNearlyFull;

    ServerResources(
            Instance instance,
            Dataset dataset,
            Dispatcher dispatcher,
            MemoryUse memory,
            ServerStats stats,
            SnapshotEnvironment environment) {
        this.instance = instance;
        this.dataset = dataset;
        this.dispatcher = dispatcher;
        this.memory = memory;
        this.stats = stats;
        this.environment = environment;
    }

    @Override
    public long redirections() {
        return stats.errorCount("MOVED");
    }

    @Override
    public @Nullable Impairment overload() {
        if (dispatcher.scripts().isBusy()) {
            return Impairment.SCRIPT;
        }
        // The flag is that of the last command, which may have freed memory.
        return dispatcher.checks().isOutOfMemory() && memory.usedBytes() >= memory.limitBytes()
                ? Impairment.MEMORY
                : null;
    }

    @Override
    public boolean isLoadingIndexes() {
        return dataset.extensions.indexLoad.isInProgress();
    }

    @Override
    public Set<Impairment> shortages() {
        Set<Impairment> shortages = EnumSet.noneOf(Impairment.class);
        if (memory.usedBytes() > MAX_MEMORY_SHARE * memory.limitBytes()) {
            shortages.add(Impairment.MEMORY);
        }
        if (dataset.replication.isReplica() && isDiskNearlyFull()) {
            shortages.add(Impairment.DISK);
        }
        return shortages;
    }

    /** A replica cannot wait for a write to fail, because a master with a full disk sends none. The check can hang, so a worker runs it. */
    private boolean isDiskNearlyFull() {
        long nowMillis = environment.wallMillis().getAsLong();
        if (!checkingDisk && Math.abs(nowMillis - diskCheckedMillis) >= DISK_CHECK_MILLIS) {
            checkingDisk = true;
            diskCheckedMillis = nowMillis;
            File directory = instance.config.resolve(".").toFile();
            environment.workers().execute(() -> {
                diskNearlyFull = directory.getUsableSpace() < MIN_FREE_DISK_BYTES;
                checkingDisk = false;
            });
        }
        return diskNearlyFull;
    }
}
