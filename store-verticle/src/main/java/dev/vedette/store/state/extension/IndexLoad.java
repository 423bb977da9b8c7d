package dev.vedette.store.state.extension;

import dev.vedette.store.state.instance.Instance;
import java.util.function.BooleanSupplier;

/**
 * The time from a load of the data until its indexes are built, during which the server is not ready. A build that a command
 * starts does not count, because it runs on all nodes at once. Thread: the event loop.
 */
public final class IndexLoad {

    private static final long CHECK_MILLIS = 100;

    private final Instance instance;
    private final BooleanSupplier loadingKeys;
    private final BooleanSupplier building;
    private boolean inProgress;
    private long keysLoadedMillis;

    IndexLoad(Instance instance, BooleanSupplier loadingKeys, BooleanSupplier building) {
        this.instance = instance;
        this.loadingKeys = loadingKeys;
        this.building = building;
    }

    /** Has no effect unless keys are being loaded or indexes are being built. */
    void begin() {
        inProgress = true;
        keysLoadedMillis = instance.clock.nowMillis();
        // Polls, so that a later build is not taken for this one.
        afterwards(() -> {});
    }

    /** Returns true for at most {@code search-ready-timeout} after the keys are loaded. */
    public boolean isInProgress() {
        if (inProgress && loadingKeys.getAsBoolean()) {
            keysLoadedMillis = instance.clock.nowMillis();
        } else if (inProgress) {
            inProgress = building.getAsBoolean() && instance.clock.nowMillis() - keysLoadedMillis < timeoutMillis();
        }
        return inProgress;
    }

    public long timeoutMillis() {
        return instance.config.getLong("search-ready-timeout");
    }

    /** Runs the task as soon as no load is in progress. */
    public void afterwards(Runnable task) {
        if (isInProgress()) {
            instance.clock.after(CHECK_MILLIS, () -> afterwards(task));
        } else {
            task.run();
        }
    }
}
