package dev.vedette.consensus;

import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a Raft log that Ratis has not opened yet. Ratis ignores errors while it truncates or purges the log, and later cannot
 * open the result, so {@link #repair} finishes those operations. All methods block.
 */
final class LogFiles {

    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_)?(\\d{1,18})(?:-\\d+)?");

    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;

    /**
     * A segment up to its first invalid entry.
     *
     * @param torn true if Ratis cannot read the whole file
     */
    private record Segment(Path file, long start, List<LogEntryProto> entries, boolean torn) {
        long end() {
            return start + entries.size() - 1;
        }

        boolean isOpen() {
            return file.endsWith("log_inprogress_" + start);
        }

        Path closedName() {
            return file.resolveSibling("log_" + start + "-" + end());
        }

        long validBytes() {
            return HEADER_BYTES
                    + entries.stream()
                            .mapToLong(
                                    entry -> CodedOutputStream.computeMessageSizeNoTag(entry) + (long) CHECKSUM_BYTES)
                            .sum();
        }
    }

    private final long snapshotIndex;
    private final List<Segment> needed = new ArrayList<>();
    private final List<Segment> obsolete = new ArrayList<>();

    /** Reads the log. Throws {@link DamagedFileException} unless it continues the snapshot up to the acknowledged index. */
    LogFiles(Path directory, long snapshotIndex, long acknowledged) throws IOException {
        this.snapshotIndex = snapshotIndex;
        List<Segment> segments = new ArrayList<>();
        for (Path file : Directories.list(directory)) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                segments.add(read(file, Long.parseLong(name.group(1))));
            }
        }
        segments.sort(Comparator.comparingLong(Segment::start));
        long lastIndex = snapshotIndex;
        Path newest = directory;
        for (Segment segment : segments) {
            newest = segment.file();
            if (segment.start() > lastIndex + 1) {
                throw new DamagedFileException(
                        newest, "the snapshot or segment with entry " + (segment.start() - 1) + " is missing");
            }
            boolean isLast = newest.equals(segments.getLast().file());
            if (segment.torn() && (segment.end() < acknowledged || !segment.isOpen() || !(isLast || isBlank(newest)))) {
                throw new DamagedFileException(newest, "an entry is corrupt");
            }
            boolean useless = segment.entries().isEmpty() || segment.end() < snapshotIndex;
            (useless ? obsolete : needed).add(segment);
            lastIndex = Math.max(lastIndex, segment.end());
        }
        if (lastIndex < acknowledged) {
            throw new DamagedFileException(
                    newest, "the log ends at entry " + lastIndex + ", but entry " + acknowledged + " was acknowledged");
        }
    }

    /**
     * Returns whether the file has only zeros after its header. After a failed truncation, Ratis starts such a segment among those
     * that it could not delete, and stops before it writes an entry. Entries that were wiped instead leave a gap before the next segment.
     */
    private static boolean isBlank(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        return IntStream.range(HEADER_BYTES, bytes.length).allMatch(i -> bytes[i] == 0);
    }

    private static Segment read(Path file, long start) throws IOException {
        Segment segment = parse(file, start);
        if (!segment.torn()) {
            return segment;
        }
        // Ratis reports a failed read like a corrupt entry. The log must not be truncated for an I/O error, even a
        // transient one.
        var _ = Files.readAllBytes(file);
        return parse(file, start);
    }

    private static Segment parse(Path file, long start) {
        List<LogEntryProto> entries = new ArrayList<>();
        if (file.toFile().length() == 0) {
            return new Segment(file, start, entries, true); // matchLogSegment would delete the file
        }
        try {
            LogSegment.readSegmentFile(
                    file.toFile(),
                    LogSegmentPath.matchLogSegment(file).getStartEnd(),
                    RatisSettings.MAX_BATCH,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entries::add);
            return new Segment(file, start, entries, false);
        } catch (IOException | RuntimeException corrupt) {
            return new Segment(file, start, entries, true);
        }
    }

    /** Returns the term of the last entry, or 0 if there is none. */
    long lastTerm() {
        return needed.stream()
                .flatMap(segment -> segment.entries().stream())
                .mapToLong(LogEntryProto::getTerm)
                .max()
                .orElse(0);
    }

    /** Returns the first membership entry after the snapshot. */
    @Nullable
    LogEntryProto firstMembership() {
        return needed.stream()
                .flatMap(segment -> segment.entries().stream())
                .filter(entry -> entry.getIndex() > snapshotIndex && entry.hasConfigurationEntry())
                .findFirst()
                .orElse(null);
    }

    /** Removes the remains of interrupted and failed operations. The caller fsyncs the directory. */
    void repair() throws IOException {
        for (Segment segment : obsolete) {
            Files.delete(segment.file());
        }
        if (needed.isEmpty()) {
            return;
        }
        Segment last = needed.getLast();
        if (last.torn()) {
            try (FileChannel channel = FileChannel.open(last.file(), StandardOpenOption.WRITE)) {
                channel.truncate(last.validBytes());
            }
        }
        // Ratis counts all entries that it finds as durable, including those whose fsync failed or never ran.
        Fsync.path(last.file());
        if (!last.isOpen() && !last.file().equals(last.closedName())) {
            Files.move(last.file(), last.closedName());
        }
    }
}
