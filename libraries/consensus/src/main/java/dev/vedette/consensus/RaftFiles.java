package dev.vedette.consensus;

import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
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
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * Checks a group's directory before Ratis opens it. Ratis would recreate missing files and shorten
 * a truncated log, after which the voter could contradict its earlier votes and acknowledgements.
 * If nothing that was promised is missing, the remains of interrupted writes are removed.
 */
final class RaftFiles {

    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d{1,18})(?:-\\d+)?");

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
        undoSnapshotInstallation(directory);
        verifySnapshot();
        MembershipFile membership = new MembershipFile(directory);
        // Only releases that kept no copy of the membership let a failed write empty the vote file.
        boolean voteMayBeEmptied = !membership.hasCopy();
        membership.verify(lastIndex >= 0);
        acknowledged = AcknowledgedIndex.read(acknowledgedIndex(directory));
        Path newest = verifyLog(current);
        if (lastIndex < acknowledged) {
            throw new DamagedFileException(
                    newest, "the log ends at entry " + lastIndex + ", but entry " + acknowledged + " was acknowledged");
        }
        VoteFile.verify(directory, lastTerm, voteMayBeEmptied);
        membership.updateCopy();
        for (Path snapshot : unfinishedSnapshots) {
            SnapshotFile.delete(snapshot); // Ratis would load it if there is no other
        }
        if (torn) {
            try (FileChannel segment = FileChannel.open(newest, StandardOpenOption.WRITE)) {
                segment.truncate(validEntries == 0 ? 0 : validBytes).force(true);
            }
        }
    }

    /**
     * Removes the remains of a snapshot from the leader. Ratis receives it in {@code tmp}, renames
     * {@code sm} to {@code sm.tmpTIME}, and renames the received directory to {@code sm}.
     */
    private static void undoSnapshotInstallation(Path groupDirectory) throws IOException {
        Path snapshots = groupDirectory.resolve("sm");
        for (Path entry : Directories.list(groupDirectory).reversed()) {
            if (String.valueOf(entry.getFileName()).startsWith("sm.tmp") && !Files.exists(snapshots)) {
                Files.move(entry, snapshots);
            }
        }
        Directories.delete(groupDirectory.resolve("tmp"));
    }

    static void fsyncSnapshots(Path groupDirectory) throws IOException {
        for (Path file : Directories.list(groupDirectory.resolve("sm"))) {
            if (SnapshotFile.isComplete(file)) {
                SnapshotFile.fsync(file);
            }
        }
        PrivateFiles.restrict(groupDirectory);
        Fsync.path(groupDirectory);
    }

    private void verifySnapshot() throws IOException {
        Path newest = null;
        for (Path file : Directories.list(directory.resolve("sm"))) {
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

    /** Reads all segments. Returns the newest one, or the directory if there is none. */
    private Path verifyLog(Path current) throws IOException {
        TreeMap<Long, Path> segments = new TreeMap<>();
        for (Path file : Directories.list(current)) {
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
}
