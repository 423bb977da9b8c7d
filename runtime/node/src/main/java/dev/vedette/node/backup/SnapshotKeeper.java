package dev.vedette.node.backup;

import dev.vedette.archive.Archive;
import dev.vedette.archive.Part;
import dev.vedette.archive.ShardHistory;
import dev.vedette.node.feed.CommittedFeed;
import dev.vedette.node.feed.Dialer;
import dev.vedette.node.feed.Worker;
import dev.vedette.store.StreamAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Gives a shard's archive a snapshot whenever its latest segment cannot be restored, or only slowly, and deletes expired files. */
record SnapshotKeeper(ContinuousBackup backup, ShardBackup shard, StreamAccess server, Dialer dialer, String master) {
    private static final Duration SNAPSHOT_AGE_MAX = Duration.ofHours(6);
    private static final Duration CHECK_INTERVAL_MAX = Duration.ofMinutes(10);

    /** Between two checks, one request finds out whether the target has lost its files. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);

    /** A longer stream than this, and than the last snapshot, is worth a new snapshot. */
    private static final long STREAM_BYTES_MIN = 64 << 20;

    /** Runs one check. Each one lists the archive, so it also notices files that someone has deleted. */
    void run(Worker worker) throws IOException, InterruptedException {
        ShardBackup.Head head = shard.awaitHead();
        Archive archive = backup.archive();
        SequencedMap<Part, Long> sizes = archive.list(shard.shardId);
        ShardHistory history = new ShardHistory(sizes.keySet());
        Optional<ShardHistory.Plan> plan =
                history.planFor(head.segment(), Long.MAX_VALUE).filter(_ -> sizes.containsKey(head.segment()));
        shard.checked(head, plan.isPresent());
        Duration retention = BackupSettings.retention(backup.group.get());
        if (plan.isEmpty() || isDue(plan.get().snapshot(), head.segment(), sizes, retention)) {
            shard.awaitOffset(head, takeSnapshot(archive).offset());
            return;
        }
        // The archive's own time, so that neither an outage nor a wrong clock expires its latest files.
        long oldestSecond = Math.min(head.segment().second(), Instant.now().getEpochSecond()) - retention.toSeconds();
        archive.prune(shard.shardId, history, oldestSecond);
        Optional<StreamAccess.Lead> lead = Worker.await(server.lead());
        if (lead.isPresent() && lead.get().map().slotsOf(lead.get().shard()).contains(0)) {
            archive.pruneOthers(lead.get().map().shards().keySet(), oldestSecond);
        }
        worker.succeeded();
        Duration left = Collections.min(List.of(retention.dividedBy(2), CHECK_INTERVAL_MAX));
        while (shard.keepsLink(head, Collections.min(List.of(left, PROBE_INTERVAL)))) {
            left = left.minus(PROBE_INTERVAL);
            if (!left.isPositive() || !archive.has(shard.shardId, plan.get().snapshot())) {
                return;
            }
        }
    }

    private static boolean isDue(Part.Snapshot snapshot, Part.Segment head, Map<Part, Long> sizes, Duration retention) {
        long ageSeconds = head.second() - snapshot.second();
        long streamBytes = head.to() - snapshot.offset();
        return ageSeconds > Math.min(retention.toSeconds(), SNAPSHOT_AGE_MAX.toSeconds())
                || (ageSeconds >= CHECK_INTERVAL_MAX.toSeconds()
                        && streamBytes > Math.max(STREAM_BYTES_MIN, sizes.getOrDefault(snapshot, 0L)));
    }

    private Part.Snapshot takeSnapshot(Archive archive) throws IOException {
        Path file = backup.spool.newFile();
        try (CommittedFeed feed = CommittedFeed.open(dialer.open(master), CommittedFeed.Form.RDB_ONLY, "", 0)) {
            long second = Instant.now().getEpochSecond();
            CRC32C crc = new CRC32C();
            try (OutputStream out = new CheckedOutputStream(Files.newOutputStream(file), crc)) {
                feed.download(out, backup.spool.directory());
            }
            Part.Snapshot snapshot = new Part.Snapshot(second, feed.replid(), feed.offset(), crc.getValue());
            archive.store().put(archive.nameOf(shard.shardId, snapshot), file);
            backup.saveSettings(backup.group.get(), second);
            return snapshot;
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
