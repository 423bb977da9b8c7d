package dev.vedette.node.backup;

import dev.vedette.archive.Archive;
import dev.vedette.archive.Part;
import dev.vedette.file.Directories;
import dev.vedette.node.feed.Dialer;
import dev.vedette.node.feed.Worker;
import dev.vedette.store.StreamAccess;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's backup to one target. It uploads the spool in any role, because a former master may have the only copy of a segment. */
public final class ContinuousBackup {
    private static final String SPOOL = "backup-spool";

    final Spool spool;
    final Supplier<Group> group;
    final System.Logger log;
    private final String target;
    private final Map<String, ShardBackup> shards = new ConcurrentHashMap<>();
    private final Worker uploader;
    private boolean prepared;
    private @Nullable Archive archive;

    /** @param target the value of {@code backup-to} */
    public ContinuousBackup(Path nodeDirectory, String target, Supplier<Group> group, System.Logger log) {
        this.target = target;
        this.group = group;
        this.log = log;
        spool = new Spool(nodeDirectory.resolve(SPOOL), group.get().id());
        uploader = new Worker("vedette-backup-upload", "upload the backup", log, this::upload);
    }

    /** Deletes the spool of a node whose group has no backup. Blocks. */
    public static void deleteSpool(Path nodeDirectory) throws IOException {
        Directories.delete(nodeDirectory.resolve(SPOOL));
    }

    public void start() {
        uploader.start();
    }

    public String target() {
        return target;
    }

    private void upload(Worker worker) throws IOException, InterruptedException {
        spool.drainTo(archive(), (shardId, part) -> {
            worker.succeeded();
            Optional.ofNullable(shards.get(shardId)).ifPresent(shard -> shard.uploaded(part));
        });
        spool.awaitFile();
    }

    /** Returns the archive at the target. The first call also prepares the spool. Blocks. */
    synchronized Archive archive() throws IOException {
        if (!prepared) {
            spool.prepare();
            prepared = true;
        }
        if (archive == null) {
            archive = new Archive(BackupSettings.location(target).open(), spool.archive.groupId());
        }
        return archive;
    }

    /** Adds the group's settings to the spool, as those from this second on. Blocks. */
    void saveSettings(Group current, long second) throws IOException {
        Path file = Files.writeString(spool.newFile(), MapJson.write(current.settings()));
        spool.add(Archive.SETTINGS, new Part.Settings(second, current.revision(), Archive.crcOf(file)), file);
    }

    String uploadProblem() {
        return uploader.problem();
    }

    /**
     * Starts to archive a shard whose master is on this node. Returns the action that stops it.
     *
     * @param master the master's address
     */
    public Runnable archiveShard(String shardId, StreamAccess server, Dialer dialer, String master) {
        ShardBackup shard = new ShardBackup(this, shardId);
        SegmentWriter segments = new SegmentWriter(this, shard, dialer, master);
        SnapshotKeeper snapshots = new SnapshotKeeper(this, shard, server, dialer, master);
        List<Worker> workers = List.of(
                new Worker("vedette-backup-stream", "archive the stream", log, segments::run).start(),
                new Worker("vedette-backup-snapshot", "archive a snapshot", log, snapshots::run).start());
        shards.put(shardId, shard);
        server.report("backup", () -> shard.info(workers));
        return () -> {
            workers.forEach(Worker::stop);
            shards.remove(shardId, shard);
            server.report("backup", null);
        };
    }

    /** Stops the uploads. The shards must have been stopped. */
    public void stop() {
        uploader.stop();
        Thread.ofVirtual().start(this::closeTarget);
    }

    private synchronized void closeTarget() {
        if (archive != null) {
            archive.store().close();
        }
    }
}
