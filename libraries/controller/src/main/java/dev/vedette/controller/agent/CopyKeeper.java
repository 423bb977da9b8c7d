package dev.vedette.controller.agent;

import dev.vedette.controller.Platform;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumState;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws this node's copy ids. Invariant: a registered node that uses a copy id holds everything that was acknowledged under it.
 *
 * <p>An id survives a restart only through a {@link ClaimFile}, which is single-use: every run registers its start id in the map before it
 * acknowledges anything, and the claim is void once the map shows a run that it does not list. That cannot expose a snapshot of a running
 * server. So after a crash the data gets a new id, and the voters decide whether it inherits the place of the old one.
 *
 * <p>The file changes rarely, and is written on the event loop so that no acknowledgement can overtake it.
 */
final class CopyKeeper {
    private static final long RETRY_MS = 10_000;
    private static final int KEPT_IDS = 64;

    private final Platform platform;
    private final Store store;
    private final String startId;
    private final Consumer<Boolean> onReplaced;
    private String copyId;
    private String nextCopyId;
    private List<String> starts;
    private List<String> formerIds = List.of();

    /** Whether the copy comes from a claim that the map has not confirmed yet. */
    private boolean resumed;

    /** The cluster and map version of this run's registration; the cluster is empty while the newest map does not show it. */
    private String registeredIn = "";

    private long registeredAt;

    /** Whether the map's feature level lets a copy inherit the place of another. */
    private boolean succession;

    /** Whether the copy began as a snapshot that the master took after this node's earlier copies had ended. */
    private boolean fromSnapshot;

    /** The offset since which only fsynced offsets are acknowledged, or -1. */
    private long fsyncedFrom = -1;

    /** The file that may hold a claim for this copy, or null. */
    private @Nullable ClaimFile claimed;

    private long retryAtMs;
    private boolean stopped;

    /** @param onReplaced called for each new id, with true if the master link must be reopened */
    CopyKeeper(Platform platform, Store store, Leader self, Consumer<Boolean> onReplaced) {
        this.platform = platform;
        this.store = store;
        this.onReplaced = onReplaced;
        startId = self.startId();
        starts = List.of(startId);
        copyId = self.copyId();
        nextCopyId = platform.newId();
    }

    String copyId() {
        return copyId;
    }

    /** Returns true if the data would still be this copy after a crash. */
    boolean isClaimed() {
        return claimed != null;
    }

    boolean hasSuccession() {
        return succession;
    }

    CopyIdentity identity(String clusterId, long epoch, String nodeId) {
        return new CopyIdentity(
                clusterId, epoch, nodeId, copyId, nextCopyId, succession ? startId : "", store.isQuorumMember());
    }

    /** Returns the ids that the data had before crashes, while the in-sync set may still list one, or else null. */
    @Nullable
    List<String> claimedIds() {
        return formerIds.isEmpty() ? null : formerIds;
    }

    /** Returns the offset up to which this copy's own data counts as held. */
    long heldOffset() {
        return fsyncedFrom < 0 ? Long.MAX_VALUE : store.fsyncedOffset();
    }

    /** Resumes the previous run's copy if the loaded data is the data that it left. Call before the node registers. */
    void restore(Store.@Nullable Loaded loaded, String storedStartId, QuorumState state) {
        ClaimFile file = new ClaimFile(platform, store);
        ClaimFile.Claim claim = loaded == null ? null : file.read(loaded);
        claimed = file;
        if (!revoke() || loaded == null || claim == null) {
            claimed = null;
            platform.info("The loaded data may lack writes that this node acknowledged; it is a new copy.");
            return;
        }
        resumed = true;
        starts = append(Objects.requireNonNullElse(claim.starts(), List.of(storedStartId)), startId);
        formerIds = Objects.requireNonNullElse(claim.formerIds(), List.of());
        if (claim.fsynced() && succession) {
            formerIds = append(formerIds, claim.copyId());
            platform.info(
                    "The AOF was fsynced up to the crash. It counts once it has been compared with other copies.");
        } else {
            platform.info("The loaded data has every write that this node acknowledged; it keeps its copy id.");
            use(claim.copyId(), true);
        }
        if (claim.fsynced() && store.fsyncsEveryWrite()) {
            requireFsync(Math.min(claim.offset(), store.offset()));
            claim(null);
        }
        check(state);
    }

    private static List<String> append(List<String> ids, String id) {
        return Stream.concat(ids.stream().skip(ids.size() < KEPT_IDS ? 0 : 1), Stream.of(id))
                .toList();
    }

    /** Compares the copy with the newest map. Call before the node reports anything based on that map. */
    void check(QuorumState state) {
        ClusterMap map = state.map();
        if (map == null || map.released()) {
            return;
        }
        succession = map.featureLevel() >= FeatureLevel.COPY_SUCCESSION;
        Node listed = state.entry();
        // A run that registers again has been displaced in between, even if it has missed those maps.
        boolean displaced =
                registeredIn.equals(map.clusterId()) && (listed == null || listed.registeredAt() != registeredAt);
        boolean spent = resumed && (listed == null || !starts.contains(listed.startId()));
        resumed &= !spent && !state.registered();
        registeredIn = state.registered() ? map.clusterId() : "";
        registeredAt = listed == null ? 0 : listed.registeredAt();
        if (state.registered()) {
            Copy member = Objects.requireNonNull(state.shard())
                    .inSyncCopyOf(state.self().nodeId());
            formerIds = member != null && formerIds.contains(member.copyId()) ? formerIds : List.of();
        }
        if (displaced || spent) {
            platform.warn("The map does not show the run that wrote this node's data, as happens when a directory is"
                    + " rolled back or duplicated. The data is a new copy, and must catch up before it counts.");

            replace(true);
        }
    }

    /** Returns the change that gives this copy the place of its predecessor, which has blocked all commits since it ended. */
    @Nullable
    MapChange inheritance(QuorumState state) {
        Shard shard = state.shard();
        Copy own = state.self().copy();
        return fromSnapshot && shard != null && !state.inSync() && shard.inSyncCopyOf(own.nodeId()) != null
                ? new MapChange.ReplaceCopy(shard.id(), shard.version(), own)
                : null;
    }

    /** Writes or revokes the claim for the AOF, following the configuration and the disk's health. */
    void update(boolean writeQuorum) {
        if (stopped) {
            return;
        }
        if (!writeQuorum || !store.fsyncsEveryWrite()) {
            if (fsyncedFrom >= 0 && !revoke()) {
                replace(true);
            }
            requireFsync(-1);
        } else if (fsyncedFrom < 0) {
            requireFsync(store.offset());
        } else if (claimed == null && heldOffset() >= fsyncedFrom && platform.nowMs() >= retryAtMs) {
            claim(null);
        }
    }

    private void requireFsync(long fromOffset) {
        if (fromOffset != fsyncedFrom) {
            fsyncedFrom = fromOffset;
            store.acknowledgeFsynced(fromOffset >= 0);
        }
    }

    /** Switches to the id that the link's handshake announced for a full sync. Call before any data is removed. */
    void fullSyncBegins() {
        replace(nextCopyId, false);
    }

    void fullSyncEnded(boolean writeQuorum) {
        fromSnapshot = writeQuorum && succession;
    }

    /** Draws an id that no link has announced, because the data may no longer match its acknowledgements. */
    void replace(boolean relink) {
        replace(platform.newId(), relink);
    }

    private void replace(String newId, boolean relink) {
        revoke();
        claimed = null;
        fromSnapshot = false;
        formerIds = List.of();
        use(newId, relink); // closes a link of the old copy before the acknowledgements change their meaning
        requireFsync(-1);
    }

    private void use(String newId, boolean relink) {
        copyId = newId;
        nextCopyId = platform.newId();
        onReplaced.accept(relink);
    }

    /** Ends all changes of the file. Given the replication ID of a clean shutdown, it first records the position. */
    void stop(@Nullable String savedReplid) {
        stopped = true;
        if (savedReplid != null) {
            claim(savedReplid);
        }
    }

    private void claim(@Nullable String savedReplid) {
        ClaimFile file = new ClaimFile(platform, store);
        claimed = file;
        try {
            String aof = savedReplid == null ? file.markAof(!succession) : "";
            String boot = platform.disk().bootId();
            file.write(
                    savedReplid == null
                            ? new ClaimFile.Claim(copyId, true, "", fsyncedFrom, aof, boot, starts, formerIds)
                            : new ClaimFile.Claim(
                                    copyId, false, savedReplid, store.offset(), "", "", starts, formerIds),
                    !succession);
        } catch (IOException e) {
            if (stopped && succession) {
                // A claim for the AOF stays valid, as it would after a crash.
                platform.warn("The next start may treat this shutdown as a crash: " + file.describe(e));
                return;
            }
            platform.warn("This node will be a new copy after a restart: " + file.describe(e));
            retryAtMs = platform.nowMs() + RETRY_MS;
            revoke();
        }
    }

    /** Returns false if a claim remains on disk. The copy must then acknowledge nothing that is not fsynced. */
    private boolean revoke() {
        ClaimFile file = claimed;
        if (file != null) {
            try {
                platform.disk().delete(file.path());
                claimed = null;
            } catch (IOException e) {
                platform.warn("This node gives up its copy id, because it can't delete " + file.describe(e));
            }
        }
        return claimed == null;
    }
}
