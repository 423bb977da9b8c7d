package dev.vedette.store.control;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.file.FileErrors;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.role.ReplicationOutbox;
import dev.vedette.store.snapshot.ReplicationPoint;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Draws this node's copy ids. Invariant: a node that uses a copy id holds everything that it acknowledged under it.
 *
 * <p>An id survives a restart only through a {@link CopyFile}. That is written at a clean shutdown, and while {@code
 * appendfsync always} is in force and only fsynced offsets are acknowledged. The file changes rarely, and is written on
 * the event loop so that no acknowledgement can overtake it.
 */
final class CopyKeeper {

    private static final long RETRY_MILLIS = 10_000;

    private final Instance instance;
    private final Dataset dataset;
    private final ReplicationOutbox outbox;
    private final Consumer<String> onReplaced;
    private String copyId = ReplicationState.newReplid();
    private String nextCopyId = ReplicationState.newReplid();

    /** The offset since which only fsynced offsets are acknowledged, or -1. */
    private long fsyncedFrom = -1;

    /** The file that may hold a claim for this copy, or null. */
    private @Nullable CopyFile claimed;

    private long retryAtMillis;
    private boolean shutDown;

    CopyKeeper(Instance instance, Dataset dataset, ReplicationOutbox outbox, Consumer<String> onReplaced) {
        this.instance = instance;
        this.dataset = dataset;
        this.outbox = outbox;
        this.onReplaced = onReplaced;
    }

    String copyId() {
        return copyId;
    }

    /** Returns the id that the data of the next full sync will have. */
    String nextCopyId() {
        return nextCopyId;
    }

    /** Returns the offset up to which this copy's own data counts as held. */
    long heldOffset() {
        return fsyncedFrom < 0 ? Long.MAX_VALUE : dataset.appendOnly.progress.syncedOffset();
    }

    private String aofDirectory() {
        return CopyFile.inode(instance.config.getPath("appenddirname"));
    }

    private CopyFile file() {
        return CopyFile.beside(StateFile.path(instance.config));
    }

    /** Resumes the previous run's copy if the loaded data is the data that it left. Call before taking a role. */
    void restore(@Nullable ReplicationPoint loaded, boolean fromAof) {
        CopyFile file = file();
        CopyFile.Claim claim = file.read();
        boolean intact = claim != null
                && (loaded == null ? isCutByPowerLoss(claim) : matches(claim, loaded, fromAof))
                && (!claim.fsynced() || claim.aofDirectory().equals(aofDirectory()));
        claimed = file;
        if (claim != null
                && intact
                && loaded != null
                && claim.fsynced()
                && claim.bootId().equals(CopyFile.bootId())
                && isFsyncAlways()) {
            requireFsync(claim.offset());
        } else {
            intact &= revoke();
            claimed = null;
        }
        if (claim != null && intact) {
            log(Level.INFO, "The loaded data has every write that this node acknowledged; it keeps its copy id.");
            use(claim.copyId());
        } else {
            log(Level.INFO, "The loaded data may lack writes that this node acknowledged; it is a new copy.");
        }
    }

    private static boolean matches(CopyFile.Claim claim, ReplicationPoint loaded, boolean fromAof) {
        return !loaded.localWrites()
                && (claim.fsynced()
                        ? fromAof && loaded.offset() >= claim.offset()
                        : loaded.replid().equals(claim.replid()) && loaded.offset() == claim.offset());
    }

    /**
     * Returns whether a reboot explains why the AOF's position cannot be verified. A power loss removes only bytes that
     * were not fsynced, and so not acknowledged. Without a reboot, someone has edited the file.
     */
    private boolean isCutByPowerLoss(CopyFile.Claim claim) {
        return claim.fsynced()
                && dataset.appendOnly.loadedOwnFiles
                && !claim.bootId().equals(CopyFile.bootId());
    }

    private boolean isFsyncAlways() {
        return dataset.control.writeQuorum
                && dataset.appendOnly.progress.isOn()
                && dataset.appendOnly.writeError == null
                && instance.config.getString("appendfsync").equals("always")
                && !instance.config.getBool("no-appendfsync-on-rewrite");
    }

    /** Starts or stops vouching for the AOF, following the configuration and the disk's health. */
    void update() {
        if (shutDown) {
            return;
        }
        if (!isFsyncAlways()) {
            if (fsyncedFrom >= 0 && !stopVouching()) {
                replace();
            }
        } else if (fsyncedFrom < 0) {
            requireFsync(dataset.changes.offset());
        } else if (claimed == null && heldOffset() >= fsyncedFrom && instance.clock.nowMillis() >= retryAtMillis) {
            claim(new CopyFile.Claim(copyId, true, "", fsyncedFrom, aofDirectory(), CopyFile.bootId()));
        }
    }

    private void requireFsync(long fromOffset) {
        fsyncedFrom = fromOffset;
        outbox.tell(new ToReplication.AckFsynced(true));
    }

    /** Returns false if a claim remains on disk. The copy must then acknowledge nothing more. */
    private boolean stopVouching() {
        boolean revoked = revoke();
        if (revoked && fsyncedFrom >= 0) {
            acknowledgeApplied();
        }
        return revoked;
    }

    private void acknowledgeApplied() {
        fsyncedFrom = -1;
        outbox.tell(new ToReplication.AckFsynced(false));
    }

    /** Switches to the id that the link's handshake announced for a full sync. Call before any data is removed. */
    void replaceByFullSync() {
        replace(nextCopyId);
    }

    /** Draws an id that no link has announced, because the data no longer matches what was acknowledged. */
    void replace() {
        replace(ReplicationState.newReplid());
    }

    private void replace(String newId) {
        revoke();
        claimed = null;
        use(newId); // closes a link of the old copy before the acknowledgements change their meaning
        if (fsyncedFrom >= 0) {
            acknowledgeApplied();
        }
    }

    private void use(String newId) {
        copyId = newId;
        nextCopyId = ReplicationState.newReplid();
        onReplaced.accept(newId);
    }

    /** Leaves the file as it is, as the end of the process would. */
    void halt() {
        shutDown = true;
    }

    /** Records the position at a clean shutdown. The next start compares it with the data that it loads. */
    void shutDown() {
        shutDown = true;
        if (dataset.control.writeQuorum && dataset.replication.streamKept) {
            claim(new CopyFile.Claim(copyId, false, dataset.replication.replid(), dataset.changes.offset(), "", ""));
        }
    }

    private void claim(CopyFile.Claim claim) {
        CopyFile file = file();
        claimed = file;
        try {
            file.write(claim);
        } catch (IOException e) {
            log(Level.WARNING, "This node will be a new copy after a restart: " + describe(file, e));
            retryAtMillis = instance.clock.nowMillis() + RETRY_MILLIS;
            revoke();
        }
    }

    private boolean revoke() {
        CopyFile file = claimed;
        try {
            if (file != null) {
                file.delete();
            }
            claimed = null;
            return true;
        } catch (IOException e) {
            log(Level.WARNING, "This node gives up its copy id, because it can't delete " + describe(file(), e));
            return false;
        }
    }

    private static String describe(CopyFile file, IOException failure) {
        return FileErrors.describe(FileErrors.at(file.path(), failure));
    }

    private void log(Level level, String text) {
        instance.log.log(level, text);
    }
}
