package dev.vedette.replication.replica;

import static dev.vedette.replication.node.ServerServices.reason;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication.Follow;
import dev.vedette.bus.local.ToStore;
import dev.vedette.bus.local.ToStore.MasterLostData.Evidence;
import dev.vedette.net.VertxInternals;
import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Protects this node's data before a full sync from a master with a different replication ID. Refuses a master that has
 * lost its data, and saves the writes that only this node has to a file.
 */
final class DataGuard {

    /** Thrown if replica-refuse-empty-master applies, the master is empty and this node has keys. */
    static final class EmptyMasterException extends Exception {
        private static final long serialVersionUID = 1L;

        EmptyMasterException(String line) {
            super(line, null, false, false);
        }
    }

    private static final long NOT_ADMITTED = -1;

    private final ServerServices node;
    private String lastSaved = "";
    /** The ID of a master whose offsets have restarted. It stays suspect while they grow. */
    private String restartedReplid = "";

    private long restartedMillis;
    /** The ID of the master whose INFO has shown that it lost its data. */
    private String emptiedReplid = "";

    DataGuard(ServerServices node) {
        this.node = node;
    }

    /**
     * Checks whether the master's data may replace this node's. The future is already complete if no data is at risk,
     * and fails with {@link EmptyMasterException} if the master is refused. It also fails if the store cannot keep its data.
     */
    Future<Void> admit(ReplicationConfig config, Follow master, Handshake.Step.Full offer) {
        String replid = offer.replid();
        StreamIdentity mine = node.history().identity();
        if (replid.equals(mine.replid())) {
            return Future.succeededFuture();
        }
        boolean neverReplicated = mine.offset() == 0 && !node.history().everOpen();
        if (!config.refuseEmptyMaster() && (neverReplicated || !master.savesLostWrites())) {
            return keepData(false);
        }
        return MasterInfoQuery.ask(node.vertx(), config, master.host(), master.port())
                .transform(answer -> answer.succeeded()
                        ? check(config, master, mine, replid, answer.result())
                                .compose(_ -> protect(
                                        config, master, mine, answer.result().sharedWith(mine)))
                        : checkWithoutInfo(config, master, offer, reason(answer.cause()))
                                .compose(_ -> protect(config, master, mine, MasterInfo.UNRELATED)));
    }

    private Future<Void> check(
            ReplicationConfig config, Follow master, StreamIdentity mine, String replid, MasterInfo info) {
        String finding = "is empty (or recently started empty) and lacks this replica's replication history";
        // Redis with an AOF shows its empty start only until its first write.
        boolean unrelated = info.sharedWith(mine) == MasterInfo.UNRELATED;
        boolean lostData = info.lostDataOf(mine) || (replid.equals(emptiedReplid) && unrelated);
        emptiedReplid = lostData ? replid : "";
        return judge(master, replid, lostData && info.isYoung() ? Evidence.CERTAIN : Evidence.NONE, finding)
                .compose(_ -> config.refuseEmptyMaster() && info.empty() && unrelated
                        ? refuseIfThereAreKeys(new ToStore.CountKeys(), master, finding)
                        : Future.succeededFuture());
    }

    /** A promoted replica continues this node's offsets, whereas a master that has lost its data starts again at 0. */
    private Future<Void> checkWithoutInfo(
            ReplicationConfig config, Follow master, Handshake.Step.Full offer, String failure) {
        node.log().log(INFO, "Could not read the master's replication IDs from INFO: " + failure);
        long shared = node.history().sharedOffset();
        long reached = shared < 0 ? node.history().identity().offset() : shared;
        if (offer.offset() <= reached / 2 && !offer.replid().equals(restartedReplid)) {
            restartedReplid = offer.replid();
            restartedMillis = node.nowMillis();
        }
        boolean restarted = offer.replid().equals(restartedReplid);
        // This may be a Redis that has loaded its AOF, which the sentinels never replace.
        boolean suspected = restarted && node.nowMillis() - restartedMillis < MasterInfo.YOUNG_SECONDS * 1000L;
        Evidence evidence = offer.startedEmpty() ? Evidence.CERTAIN : suspected ? Evidence.SUSPECTED : Evidence.NONE;
        String finding =
                "has restarted its offsets and may be empty, and its INFO is unavailable (masteruser needs +info)";
        return judge(master, offer.replid(), evidence, finding).compose(_ -> {
            if (config.refuseEmptyMaster() && restarted) {
                return refuseIfThereAreKeys(new ToStore.CountKeys(), master, finding);
            }
            if (config.refuseEmptyMaster()) {
                node.log().log(
                        WARNING,
                        "replica-refuse-empty-master cannot check whether the master has keys, and accepts it because of"
                                + " its offset. Give masteruser the permission +info.");
            }
            return Future.succeededFuture();
        });
    }

    /** In quorum mode and cluster mode, the map knows whether the master has lost data. */
    private Future<Void> judge(Follow master, String replid, Evidence evidence, String finding) {
        return master.fenced()
                ? Future.succeededFuture()
                : refuseIfThereAreKeys(new ToStore.MasterLostData(master.term(), replid, evidence), master, finding);
    }

    /** @param count a request for the number of keys to protect */
    private Future<Void> refuseIfThereAreKeys(ToStore count, Follow master, String finding) {
        return node.store()
                .<Long>ask(count)
                .compose(keys -> keys == 0
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                new EmptyMasterException("Full resync refused: the master " + master.host() + ":"
                                        + master.port() + " " + finding + "; this replica has " + keys
                                        + " keys. To sync anyway, run CONFIG SET replica-refuse-empty-master no")));
    }

    private Future<Void> protect(ReplicationConfig config, Follow master, StreamIdentity mine, long shared) {
        return saveLostWrites(config, master, mine, shared)
                .compose(whole -> shared < mine.offset()
                        ? keepData(whole && shared != MasterInfo.UNRELATED)
                        : Future.succeededFuture());
    }

    private Future<Void> keepData(boolean tailSaved) {
        return node.store().ask(new ToStore.KeepData(tailSaved)).mapEmpty();
    }

    /**
     * Saves the stream after offset {@code shared}. If that is unknown, uses the last offset that another node
     * received. Returns true if that whole part was saved.
     */
    private Future<Boolean> saveLostWrites(ReplicationConfig config, Follow master, StreamIdentity mine, long shared) {
        if (!master.savesLostWrites()) {
            return Future.succeededFuture(false);
        }
        long from = shared == MasterInfo.UNRELATED ? node.history().sharedOffset() : shared;
        Backlog backlog = node.history().backlog();
        if (backlog == null || from < 0 || from >= mine.offset() || backlog.end() != mine.offset()) {
            return Future.succeededFuture(false);
        }
        long readable = backlog.firstCommand();
        long begin = backlog.covers(from + 1) ? from : readable;
        if (begin > from) {
            node.log().log(
                    WARNING,
                    "Cannot save the first " + (begin - from)
                            + " bytes of the writes that the new master does not have: they are no longer in the backlog.");
        }
        List<ByteBuf> before = from > readable ? backlog.slices(readable, from) : List.of();
        List<ByteBuf> lost = backlog.slices(begin, backlog.end());
        String name = LostWritesFile.name(mine.replid(), begin + 1);
        Path file = Path.of(config.directory(), name);
        return node.store()
                .<Boolean>ask(new ToStore.MayKeepWrites(mine.offset() - begin))
                .compose(admitted -> admitted
                        ? node.vertx().executeBlocking(() -> write(file, buffers(before), buffers(lost)), false)
                        : Future.succeededFuture(NOT_ADMITTED))
                .transform(saved -> {
                    before.forEach(ByteBuf::release);
                    lost.forEach(ByteBuf::release);
                    if (saved.failed()) {
                        node.log().log(
                                WARNING,
                                "Could not save the writes that the new master does not have to " + name + ": "
                                        + reason(saved.cause()));
                    } else if (saved.result() > 0) {
                        reportSaved(name, saved.result(), begin + 1, mine.offset());
                    }
                    return Future.succeededFuture(saved.succeeded() && saved.result() != NOT_ADMITTED && begin == from);
                });
    }

    /** Runs on a worker thread. Synchronized, because a retried sync writes the same file. */
    private synchronized long write(Path file, List<Buffer> before, List<Buffer> lost) throws IOException {
        long writes = LostWritesFile.write(file, before, lost);
        try {
            for (Path deleted : LostWritesFile.deleteOldest(file)) {
                node.log().log(
                        WARNING,
                        "Deleted " + deleted.getFileName() + ", because only the newest " + LostWritesFile.FILES_MAX
                                + " lost-writes files are kept.");
            }
        } catch (IOException failure) {
            node.log().log(WARNING, "Could not delete the oldest lost-writes files: " + reason(failure));
        }
        return writes;
    }

    private void reportSaved(String name, long writes, long firstOffset, long lastOffset) {
        if (name.equals(lastSaved)) {
            return; // a retried sync writes the same file again
        }
        lastSaved = name;
        node.log().log(
                WARNING,
                writes + " writes that the new master does not have (offsets " + firstOffset + " to " + lastOffset
                        + ") were saved to " + name + " before the full resync.");
        node.store().tell(new ToStore.LostWrites(name, writes));
    }

    private static List<Buffer> buffers(List<ByteBuf> slices) {
        return slices.stream().map(VertxInternals::buffer).toList();
    }
}
