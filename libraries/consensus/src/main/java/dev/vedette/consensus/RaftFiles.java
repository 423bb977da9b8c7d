package dev.vedette.consensus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vedette.file.Fsync;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Checks a group's directory before Ratis opens it. Ratis would recreate missing files and shorten
 * a truncated log, after which the voter could contradict its earlier votes and acknowledgements.
 * If nothing that was promised is missing, the remains of interrupted writes are removed.
 */
final class RaftFiles {

    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d{1,18})(?:-\\d+)?");
    private static final Pattern TERM = Pattern.compile("(?m)^term=(\\d{1,18})\\R");
    private static final Pattern VOTED_FOR = Pattern.compile("(?m)^votedFor=[\\w-]*\\R");

    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;

    private final Path directory;
    private long lastIndex = -1;
    private long lastTerm;
    private long acknowledged;
    private final List<Path> unfinishedSnapshots = new ArrayList<>();

    /** The entries and bytes of the last segment that was read, up to its first invalid entry. */
    private long validEntries;

    private long validBytes;
    private boolean torn;

    private RaftFiles(Path directory) {
        this.directory = directory;
    }

    static Path acknowledgedIndex(Path groupDirectory) {
        return groupDirectory.resolve("acknowledged");
    }

    /** Throws {@link DamagedFileException} unless the directory holds everything that the voter has promised. */
    static void verify(Path groupDirectory) throws IOException {
        new RaftFiles(groupDirectory).verify();
    }

    private void verify() throws IOException {
        Path current = directory.resolve("current");
        if (!Files.isDirectory(current)) {
            throw new DamagedFileException(current, "it is missing");
        }
        verifySnapshot();
        if (lastIndex >= 0 || Files.exists(current.resolve("raft-meta.conf"))) {
            var _ = membershipIndex(directory);
        }
        acknowledged = AcknowledgedIndex.read(acknowledgedIndex(directory));
        Path newest = verifyLog(current);
        if (lastIndex < acknowledged) {
            throw new DamagedFileException(
                    newest, "the log ends at entry " + lastIndex + ", but entry " + acknowledged + " was acknowledged");
        }
        verifyVote(current.resolve("raft-meta"));
        for (Path snapshot : unfinishedSnapshots) {
            Files.delete(snapshot); // Ratis would load it if there is no other
        }
        if (torn) {
            try (FileChannel segment = FileChannel.open(newest, StandardOpenOption.WRITE)) {
                segment.truncate(validEntries == 0 ? 0 : validBytes).force(true);
            }
        }
    }

    static void fsyncSnapshots(Path groupDirectory) throws IOException {
        for (Path file : list(groupDirectory.resolve("sm"))) {
            if (SnapshotFile.isComplete(file)) {
                SnapshotFile.fsync(file);
            }
        }
        Fsync.path(groupDirectory);
    }

    private void verifySnapshot() throws IOException {
        Path newest = null;
        for (Path file : list(directory.resolve("sm"))) {
            Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(String.valueOf(file.getFileName()));
            // A snapshot without its checksum file is incomplete, and the log has not been purged for it.
            if (name.matches() && !SnapshotFile.isComplete(file)) {
                unfinishedSnapshots.add(file);
            } else if (name.matches() && Long.parseLong(name.group(2)) > lastIndex) {
                newest = file;
                lastTerm = Long.parseLong(name.group(1));
                lastIndex = Long.parseLong(name.group(2));
            }
        }
        if (newest != null) {
            var _ = SnapshotFile.read(newest);
        }
    }

    /** Returns the log index of the stored membership. */
    static long membershipIndex(Path groupDirectory) throws IOException {
        Path file = groupDirectory.resolve("current/raft-meta.conf");
        if (!Files.exists(file)) {
            throw new DamagedFileException(file, "it is missing");
        }
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(file));
            if (entry.getConfigurationEntry().getPeersCount() == 0) {
                throw new DamagedFileException(file, "it lists no voters");
            }
            return entry.getIndex();
        } catch (InvalidProtocolBufferException malformed) {
            throw new DamagedFileException(file, "it cannot be parsed");
        }
    }

    /** Reads all segments. Returns the newest one, or the directory if there is none. */
    private Path verifyLog(Path current) throws IOException {
        TreeMap<Long, Path> segments = new TreeMap<>();
        for (Path file : list(current)) {
            Matcher name = SEGMENT.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                segments.put(Long.parseLong(name.group(1)), file);
            }
        }
        Path newest = current;
        for (Map.Entry<Long, Path> segment : segments.entrySet()) {
            long start = segment.getKey();
            newest = segment.getValue();
            if (start > lastIndex + 1) {
                throw new DamagedFileException(
                        newest, "the snapshot or segment with entry " + (start - 1) + " is missing");
            }
            read(newest);
            long end = start + validEntries - 1;
            if (torn && (end < acknowledged || !newest.endsWith("log_inprogress_" + segments.lastKey()))) {
                throw new DamagedFileException(newest, "an entry is corrupt");
            }
            if (!newest.endsWith("log_inprogress_" + start) && !newest.endsWith("log_" + start + "-" + end)) {
                throw new DamagedFileException(newest, "it ends at entry " + end);
            }
            lastIndex = Math.max(lastIndex, end);
        }
        return newest;
    }

    private void read(Path segment) throws IOException {
        if (!parse(segment)) {
            // Ratis reports a failed read like a corrupt entry. The log must not be truncated for an I/O error, even a
            // transient one.
            var _ = Files.readAllBytes(segment);
            torn = !parse(segment);
        }
    }

    /** Returns false if Ratis cannot read the whole segment. */
    private boolean parse(Path segment) {
        validEntries = 0;
        validBytes = HEADER_BYTES;
        if (segment.toFile().length() == 0) {
            return false; // matchLogSegment would delete the file
        }
        try {
            LogSegment.readSegmentFile(
                    segment.toFile(),
                    LogSegmentPath.matchLogSegment(segment).getStartEnd(),
                    RatisSettings.MAX_BATCH,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entry -> {
                        lastTerm = Math.max(lastTerm, entry.getTerm());
                        validEntries++;
                        validBytes += CodedOutputStream.computeMessageSizeNoTag(entry) + (long) CHECKSUM_BYTES;
                    });
            return true;
        } catch (IOException | RuntimeException corrupt) {
            return false;
        }
    }

    private void verifyVote(Path file) throws IOException {
        if (!Files.exists(file)) {
            throw new DamagedFileException(file, "it is missing");
        }
        String text = Files.readString(file, ISO_8859_1);
        Matcher term = TERM.matcher(text);
        if (!term.find() || !VOTED_FOR.matcher(text).find()) {
            throw new DamagedFileException(file, "it lacks the term or the vote");
        }
        if (Long.parseLong(term.group(1)) < lastTerm) {
            throw new DamagedFileException(file, "it is older than the log");
        }
    }

    /** Returns the entries, or none if the directory does not exist. */
    static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
