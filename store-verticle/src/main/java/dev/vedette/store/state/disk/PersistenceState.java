package dev.vedette.store.state.disk;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.change.SiteState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/** The status of saving and loading, for INFO persistence and the command checks. Owned by the event loop. */
public final class PersistenceState {

    /** @param writtenKeys reads a count that the snapshot's worker thread advances */
    public record SnapshotProgress(long startMillis, long keys, LongSupplier writtenKeys) {}

    private static final SnapshotProgress NO_SNAPSHOT = new SnapshotProgress(0, 0, () -> 0);

    public final BackgroundJob bgsave = new BackgroundJob();
    public final LoadState load = new LoadState();

    public final ExtensionDefinitions definitions = new ExtensionDefinitions();

    /** Holds a standby's positions, which dumps save. */
    public final SiteState site = new SiteState();

    private final List<byte[]> libraries = new ArrayList<>();

    /** Source code of the function libraries, which is saved in and loaded from dumps. */
    public final List<byte[]> functionLibraries = Collections.unmodifiableList(libraries);

    private long dirty;
    private long dumpsWritten;
    private long aofsRewritten;
    private long lastSaveMillis;
    private long lastLeftBytes;
    private long functionLibraryBytes;
    private int functionLibrariesVersion;
    private boolean skipChecksumValidation;
    private SnapshotProgress lastSave = NO_SNAPSHOT;
    private SnapshotProgress lastStream = NO_SNAPSHOT;
    private int streams;

    public void countChanges(long changes) {
        dirty += changes;
    }

    /** Records that the dataset has just been loaded from its own files. */
    public void markClean() {
        dirty = 0;
    }

    /** Records a successful save that contains the given number of the {@link #dirty} changes. */
    public void saved(long changes, long nowMillis) {
        dirty -= changes;
        dumpsWritten++;
        lastSaveMillis = nowMillis;
        bgsave.recordOutcome(true);
    }

    public void bgsaveStarted(SnapshotProgress progress) {
        bgsave.countRun();
        bgsave.started(progress.startMillis());
        lastSave = progress;
    }

    public void bgsaveEnded(long nowMillis, long retainedBytes) {
        bgsave.ended(nowMillis);
        lastLeftBytes = retainedBytes;
    }

    /** Records a snapshot that is streamed to replicas. Several may run at once. */
    public void streamStarted(SnapshotProgress progress) {
        streams++;
        lastStream = progress;
    }

    public void streamEnded(long retainedBytes) {
        streams--;
        lastLeftBytes = retainedBytes;
    }

    /** Returns the progress of the running background save, or else of the latest streamed snapshot. */
    public SnapshotProgress snapshot() {
        if (bgsave.isRunning()) {
            return lastSave;
        }
        return streams > 0 ? lastStream : NO_SNAPSHOT;
    }

    /** DEBUG SET-SKIP-CHECKSUM-VALIDATION: loads and RESTORE ignore checksum errors. */
    public void skipChecksums(boolean skip) {
        skipChecksumValidation = skip;
    }

    public void setFunctionLibraries(List<byte[]> sources) {
        libraries.clear();
        libraries.addAll(sources);
        functionLibraryBytes =
                sources.stream().mapToLong(source -> source.length).sum();
        functionLibrariesVersion++;
    }

    public void addFunctionLibrary(byte[] source) {
        libraries.add(source);
        functionLibraryBytes += source.length;
        functionLibrariesVersion++;
    }

    /** Returns the total length of the {@link #functionLibraries}. */
    public long functionLibraryBytes() {
        return functionLibraryBytes;
    }

    /** Returns whether a blocking or asynchronous load is in progress. */
    public boolean isLoading() {
        return load.isBlocking() || load.isAsync();
    }

    /** Returns whether any snapshot is being written, to disk or to replicas (INFO rdb_bgsave_in_progress). */
    public boolean isSnapshotInProgress() {
        return bgsave.isRunning() || streams > 0;
    }

    /**
     * Returns whether the last save failed while save points are set. The caller checks stop-writes-on-bgsave-error.
     */
    public boolean isSavingBroken(ServerConfig config) {
        return bgsave.hasFailed() && !config.savePoints().isEmpty();
    }

    /** Changes since the last successful save (INFO rdb_changes_since_last_save). */
    public long dirty() {
        return dirty;
    }

    public void aofRewritten() {
        aofsRewritten++;
    }

    /** Returns how often the AOF, or else the dump, has been replaced. Unlike the statistics, it is never reset. */
    public long replacements(boolean ofAof) {
        return ofAof ? aofsRewritten : dumpsWritten;
    }

    /** Wall-clock time of the last successful save, or of start-up. */
    public long lastSaveMillis() {
        return lastSaveMillis;
    }

    /** Memory that the last snapshot retained for modified values (INFO rdb_last_cow_size). */
    public long lastLeftBytes() {
        return lastLeftBytes;
    }

    /** Increases whenever the function libraries change. */
    public int functionLibrariesVersion() {
        return functionLibrariesVersion;
    }

    public boolean skipsChecksums() {
        return skipChecksumValidation;
    }
}
