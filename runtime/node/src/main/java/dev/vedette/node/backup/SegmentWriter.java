package dev.vedette.node.backup;

import dev.vedette.archive.Archive;
import dev.vedette.archive.Part;
import dev.vedette.archive.ShardHistory;
import dev.vedette.node.feed.CommittedFeed;
import dev.vedette.node.feed.Dialer;
import dev.vedette.node.feed.Worker;
import dev.vedette.topology.Group;
import dev.vedette.topology.TimeMark;
import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.buffer.Buffer;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/** Cuts a master's committed stream into segments at its time marks, and adds them and the group's settings to the spool. */
final class SegmentWriter {
    private static final long SEGMENT_SECONDS = 5;

    /** After a crash, the backlog must still have the unfinished segment. */
    private static final long SEGMENT_BYTES = 4 << 20;

    private final ContinuousBackup backup;
    private final ShardBackup shard;
    private final Dialer dialer;
    private final String master;
    private Part.@Nullable Segment last;
    private Group.@Nullable Settings savedSettings;

    SegmentWriter(ContinuousBackup backup, ShardBackup shard, Dialer dialer, String master) {
        this.backup = backup;
        this.shard = shard;
        this.dialer = dialer;
        this.master = master;
    }

    /** Follows the master until the link fails. */
    void run(Worker worker) throws IOException {
        Part.Segment end = last != null ? last : findEnd();
        backup.spool.requireSpace();
        try (CommittedFeed feed = CommittedFeed.open(
                dialer.open(master),
                CommittedFeed.Form.STREAM_ONLY,
                end == null ? "" : end.replid(),
                end == null ? 0 : end.to())) {
            if (feed.isFullSync()) {
                feed.download(OutputStream.nullOutputStream(), null);
            }
            if (feed.isFullSync() && end != null) {
                backup.log.log(
                        System.Logger.Level.WARNING,
                        "The backup has a gap from " + Instant.ofEpochSecond(end.second())
                                + " until its next snapshot, because the backlog no longer has those writes.");
            }
            shard.linked(!feed.isFullSync());
            follow(feed, end == null || feed.isFullSync() ? Part.Segment.FIRST : end.replid(), worker);
        }
    }

    /** The spool comes first, because its files move to the archive. It suffices while the target is down. */
    private Part.@Nullable Segment findEnd() throws IOException {
        List<Part.Segment> heads = new ArrayList<>();
        Archive archive = backup.archive();
        backup.spool.archive.head(shard.shardId, Instant.now()).ifPresent(heads::add);
        try {
            archive.head(shard.shardId, Instant.now()).ifPresent(heads::add);
        } catch (IOException unreachable) {
            if (heads.isEmpty()) {
                throw unreachable;
            }
        }
        return new ShardHistory(heads).head().orElse(null);
    }

    private void follow(CommittedFeed feed, String firstParent, Worker worker) throws IOException {
        Mark start = null;
        while (start == null) {
            long from = feed.offset();
            start = Mark.of(feed.take(), from);
        }
        for (String parent = firstParent; ; parent = feed.replid()) {
            Path file = backup.spool.newFile();
            try {
                start = write(feed, parent, start, file);
            } finally {
                Files.deleteIfExists(file);
            }
            worker.succeeded();
            backup.spool.requireSpace();
        }
    }

    /** A time mark, as it was sent, and the offset before it. */
    private record Mark(TimeMark time, Buffer encoded, long from) {
        static @Nullable Mark of(byte[][] command, long from) {
            TimeMark time = CommittedFeed.markOf(command);
            return time == null ? null : new Mark(time, RespEncoder.command(command), from);
        }
    }

    /** Writes one segment, and returns the mark that starts the next. */
    private Mark write(CommittedFeed feed, String parent, Mark start, Path file) throws IOException {
        saveSettings(start.time.second());
        CRC32C crc = new CRC32C();
        SortedSet<Long> flushes = new TreeSet<>();
        Mark latest = start;
        try (OutputStream out =
                new BufferedOutputStream(new CheckedOutputStream(Files.newOutputStream(file), crc), 1 << 16)) {
            out.write(start.encoded.getBytes());
            while (true) {
                long from = feed.offset();
                byte[][] command = feed.take();
                Mark mark = Mark.of(command, from);
                latest = Objects.requireNonNullElse(mark, latest);
                if (mark != null && ends(start, mark)) {
                    break;
                } else if (TimeMark.FLUSHES.contains(CommittedFeed.nameOf(command))) {
                    flushes.add(latest.time.second());
                }
                out.write(RespEncoder.commandBytes(command));
            }
        }
        if (Files.size(file) != latest.from - start.from) {
            throw new IOException("the stream has a command in an unexpected encoding");
        }
        Part.Segment segment = new Part.Segment(
                latest.time.second(),
                start.time.second(),
                parent,
                start.from,
                feed.replid(),
                latest.from,
                start.time.slots().plus(start.time.importing()).size(),
                crc.getValue(),
                List.copyOf(flushes));
        shard.written(segment);
        backup.spool.add(shard.shardId, segment, file);
        last = segment;
        return latest;
    }

    /** The slots are the same throughout a segment, so its first mark has those of all its seconds. */
    private boolean ends(Mark start, Mark next) {
        long seconds = Math.abs(next.time.second() - start.time.second());
        boolean due =
                seconds >= SEGMENT_SECONDS || next.from - start.from >= SEGMENT_BYTES || shard.isAwaited(next.from);
        return (seconds > 0 && due)
                || !next.time.slots().equals(start.time.slots())
                || !next.time.importing().equals(start.time.importing());
    }

    private void saveSettings(long second) throws IOException {
        Group group = backup.group.get();
        if (!group.settings().equals(savedSettings)) {
            long changed = group.history().isEmpty() || savedSettings == null
                    ? second
                    : group.history().getLast().atMs() / 1000;
            backup.saveSettings(group, changed);
            savedSettings = group.settings();
        }
    }
}
