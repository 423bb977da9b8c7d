package dev.vedette.store.state.disk;

import java.util.ArrayList;
import java.util.List;

/**
 * The status of saving and loading, for INFO persistence and the command checks. Owned by the event loop, except for
 * the volatile fields.
 */
public final class PersistenceState {

    /** Changes since the last successful save (INFO rdb_changes_since_last_save). */
    public long dirty;
    /** Whether the configuration has save points. Maintained by {@code Saving}. */
    public boolean hasSavePoints;
    /** Wall-clock time of the last successful save, or of start-up. */
    public long lastSaveMillis;

    public boolean bgsaveInProgress;
    /** Wall-clock start time of the current background save. */
    public long bgsaveStartMillis;
    /** Whether another background save starts when the current one ends. */
    public boolean bgsaveScheduled;
    /** Whether the last background save failed. Writes may then be refused (stop-writes-on-bgsave-error). */
    public boolean lastBgsaveFailed;
    /** Duration of the last background save, or -1 if there was none. */
    public long lastBgsaveSeconds = -1;
    /** SAVE and BGSAVE runs since start-up (INFO rdb_saves). */
    public long saves;
    /** Keys written by the current background save. Updated by the worker thread. */
    public volatile long saveKeysProcessed;
    /** Total keys in the current background save. */
    public long saveKeysTotal;

    /** Memory that the last snapshot retained for modified values (INFO rdb_last_cow_size). */
    public long lastLeftBytes;

    /** Snapshots being streamed to replicas. */
    public int streamsInProgress;
    /** Wall-clock start time of the last streamed snapshot. */
    public long streamStartMillis;
    /** Keys written by the last streamed snapshot. Updated by the worker thread. */
    public volatile long streamKeysProcessed;
    /** Total keys in the last streamed snapshot. */
    public long streamKeysTotal;

    /** Source code of the function libraries, which is saved in and loaded from dumps. */
    public final List<byte[]> functionLibraries = new ArrayList<>();

    /** Incremented whenever the function libraries change. */
    public int functionLibrariesVersion;

    /** DEBUG SET-SKIP-CHECKSUM-VALIDATION: loads and RESTORE ignore checksum errors. */
    public boolean skipChecksumValidation;

    /** True while a load makes most commands fail with LOADING. */
    public boolean loading;
    /** True while a new dataset is loaded and the old one is still served. */
    public boolean asyncLoading;
    /** True while the current load is that of a full sync. */
    public boolean loadingFromMaster;
    /** Wall-clock start time of the current load. */
    public long loadStartMillis;
    /** Size of the data being loaded, or 0 if it is unknown. */
    public long loadTotalBytes;
    /** Bytes loaded so far. Updated by the loader thread. */
    public volatile long loadReadBytes;
    /** The used-mem field of the RDB being loaded. Updated by the loader thread. */
    public volatile long loadUsedMemoryBytes;
    /** Expired keys that the last load dropped. */
    public long lastLoadKeysExpired;
    /** Keys loaded by the current or last load. Updated by the loader thread. */
    public volatile long lastLoadKeysLoaded;

    /** Returns the keys written by the current streamed snapshot, or 0 if there is none. */
    public long streamKeysProcessed() {
        return streamsInProgress > 0 ? streamKeysProcessed : 0;
    }

    /** Returns the total keys in the current streamed snapshot, or 0 if there is none. */
    public long streamKeysTotal() {
        return streamsInProgress > 0 ? streamKeysTotal : 0;
    }

    /** Returns the wall-clock start time of the current snapshot. */
    public long snapshotStartMillis() {
        return bgsaveInProgress ? bgsaveStartMillis : streamStartMillis;
    }

    public void setFunctionLibraries(List<byte[]> sources) {
        functionLibraries.clear();
        functionLibraries.addAll(sources);
        functionLibrariesVersion++;
    }

    public void addFunctionLibrary(byte[] source) {
        functionLibraries.add(source);
        functionLibrariesVersion++;
    }

    /** Returns whether a blocking or asynchronous load is in progress. */
    public boolean isLoading() {
        return loading || asyncLoading;
    }

    /** Returns whether any snapshot is being written, to disk or to replicas (INFO rdb_bgsave_in_progress). */
    public boolean isSnapshotInProgress() {
        return bgsaveInProgress || streamsInProgress > 0;
    }

    /**
     * Returns whether the last save failed while save points are set. The caller checks stop-writes-on-bgsave-error.
     */
    public boolean isSavingBroken() {
        return lastBgsaveFailed && hasSavePoints;
    }
}
