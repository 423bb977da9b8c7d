package dev.vedette.consensus;

import dev.vedette.file.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/**
 * Checks a group's directory before Ratis opens it. Ratis would recreate missing files and shorten
 * a truncated log, after which the voter could contradict its earlier votes and acknowledgements.
 * If nothing that was promised is missing, the remains of interrupted writes are removed.
 */
final class RaftFiles {

    private final Path directory;
    private long snapshotIndex = -1;
    private long snapshotTerm;
    private final List<Path> unfinishedSnapshots = new ArrayList<>();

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
        ReceivedSnapshot.settle(directory);
        Directories.delete(directory.resolve("tmp"));
        verifySnapshot();
        LogFiles log = new LogFiles(current, snapshotIndex, AcknowledgedIndex.read(acknowledgedIndex(directory)));
        MembershipFile membership = new MembershipFile(directory);
        // Only releases that kept no copy of the membership let a failed write empty the vote file.
        VoteFile.verify(directory, Math.max(snapshotTerm, log.lastTerm()), !membership.hasCopy());
        membership.verify(snapshotIndex >= 0, log.firstMembership());
        for (Path snapshot : unfinishedSnapshots) {
            SnapshotFile.delete(snapshot); // Ratis would load it if there is no other
        }
        log.repair();
    }

    private void verifySnapshot() throws IOException {
        Path newest = null;
        for (Path file : Directories.list(directory.resolve("sm"))) {
            Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(String.valueOf(file.getFileName()));
            // A snapshot without its checksum file is incomplete, and the log has not been purged for it.
            if (name.matches() && !SnapshotFile.isComplete(file)) {
                unfinishedSnapshots.add(file);
            } else if (name.matches() && Long.parseLong(name.group(2)) > snapshotIndex) {
                newest = file;
                snapshotTerm = Long.parseLong(name.group(1));
                snapshotIndex = Long.parseLong(name.group(2));
            }
        }
        if (newest != null) {
            var _ = SnapshotFile.read(newest);
        }
    }
}
