package dev.vedette.store.persistence.aof;

import dev.vedette.store.state.disk.DiskProgress;
import dev.vedette.store.state.disk.StreamMark;

/** Reports the progress of an AOF under {@code appendfsync always}, under the test's control. */
public final class ManualDisk {

    private final DiskProgress progress;

    public ManualDisk(DiskProgress progress) {
        this.progress = progress;
    }

    public void start() {
        progress.setPolicy(DiskProgress.Policy.ALWAYS);
        progress.start();
    }

    public void synced(long offset, long sequence) {
        progress.synced(new StreamMark(offset, sequence));
    }

    public void setFailing(boolean failing) {
        progress.setFailing(failing);
    }
}
