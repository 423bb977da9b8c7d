package dev.vedette.tools.transfer.keep;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.StableCluster;
import dev.vedette.tools.snapshot.ScanBackup;
import dev.vedette.tools.snapshot.SnapshotDownload;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.MasterContents;
import dev.vedette.tools.transfer.destination.SizeCheck;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Backs up the target before it is changed, in the format of a cluster backup. */
public final class SafetyBackup {

    /** Describes the backup, and distinguishes it from one that {@code cluster backup} has written. */
    public static final String NOTE_FILE = "replaced.txt";

    private static final String WAIVER = "pass --no-backup to continue without a backup of the target";

    private final TransferTarget target;
    private final ServerConnections nodes;
    private final @Nullable Path requestedDirectory;
    private final boolean waived;
    private final Completeness completeness;
    private final PrintWriter out;

    /** Null if no backup will be taken. */
    private @Nullable Path directory;

    private @Nullable Path path;
    private boolean empty;

    public SafetyBackup(
            TransferTarget target,
            @Nullable Path requestedDirectory,
            boolean waived,
            Completeness completeness,
            PrintWriter out) {
        this.target = target;
        // Another thread may be using the side's connections during takeAnother.
        this.nodes = target.side().nodes().fork();
        this.requestedDirectory = requestedDirectory;
        this.waived = waived;
        this.completeness = completeness;
        this.out = out;
    }

    public boolean isWaived() {
        return waived;
    }

    /** Returns the finished backup, or null. */
    public @Nullable Path path() {
        return path;
    }

    /** Chooses the directory. A target with data must get a backup, unless that is waived. */
    public void check(List<MasterContents> masters, Findings findings) throws ToolException {
        if (isWaived()) {
            return;
        }
        List<MasterContents> filled =
                masters.stream().filter(MasterContents::hasData).toList();
        long bytes = filled.stream().mapToLong(MasterContents::usedBytes).sum();
        List<Path> writable =
                candidates().stream().filter(DurableFiles::canCreateFilesIn).toList();
        String obstacle = writable.isEmpty()
                ? "cannot write to " + candidates().getFirst() + "; specify another --backup-dir"
                : unreadable(filled);
        if (obstacle == null) {
            Path chosen = writable.stream()
                    .filter(place -> DurableFiles.freeBytes(place) > bytes)
                    .findFirst()
                    .orElse(writable.getFirst());
            if (DurableFiles.freeBytes(chosen) <= bytes) {
                findings.warning(chosen + " may have too little space for the backup of the target; see --backup-dir.");
            }
            directory = chosen;
        } else if (!filled.isEmpty() || requestedDirectory != null) {
            findings.problem(obstacle + ", or " + WAIVER);
        }
    }

    /** Returns the possible directories, the most lasting ones first. */
    private List<Path> candidates() {
        if (requestedDirectory != null) {
            return List.of(requestedDirectory.toAbsolutePath());
        }
        return Stream.of(
                        Path.of("").toAbsolutePath(),
                        Path.of(System.getenv().getOrDefault("HOME", ""), ".local/state/vedette"),
                        Path.of("/var/tmp"),
                        Path.of(System.getProperty("java.io.tmpdir")))
                .filter(Path::isAbsolute)
                .toList();
    }

    private @Nullable String unreadable(List<MasterContents> masters) throws ToolException {
        for (MasterContents master : masters) {
            if (!CommandProbe.permitsScan(nodes, master.master())
                    && !CommandProbe.permitsPsync(nodes, master.address())) {
                return "cannot back up " + master.address() + "; allow PSYNC, or SCAN, DUMP and PTTL";
            }
        }
        return null;
    }

    /** Returns once the backup is verified and fsynced. An empty target gets one too, so that one command undoes any transfer. */
    public void take(List<MasterContents> masters) throws ToolException {
        Path parent = directory;
        empty = masters.stream().noneMatch(MasterContents::hasData);
        if (parent == null) {
            if (!waived && !empty) {
                throw ToolException.refused("the target has received data since the Check step, and no directory for"
                        + " its backup is writable; specify a --backup-dir, or " + WAIVER);
            }
            out.println("The target is not backed up.");
            return;
        }
        path = publish(masters, parent);
        out.println(
                empty
                        ? "The target is empty. Its backup is kept only if the transfer stops halfway."
                        : "Backed up the target to " + path + ". Delete it when you no longer need it.");
    }

    /** Backs up the target's current data to a new directory, which it returns. */
    public Path takeAnother() throws ToolException {
        return publish(
                MasterContents.of(nodes, target.masters()),
                directory == null ? candidates().getFirst() : directory);
    }

    private Path publish(List<MasterContents> masters, Path parent) throws ToolException {
        try (Staging staging = Staging.in(Files.createDirectories(parent), "backup")) {
            Path partial = Files.createDirectory(
                    staging.file("partial"),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            write(masters, partial);
            // The random part keeps concurrent transfers apart.
            Path finished = DurableFiles.timestamped(
                    parent,
                    "vedette-replaced-",
                    "-" + UUID.randomUUID().toString().substring(0, 4));
            DurableFiles.publish(partial, finished);
            target.changes().keepIn(finished);
            return finished;
        } catch (IOException failure) {
            throw ToolException.failed(
                    "cannot write the backup of the target to " + parent + " (--backup-dir)", failure);
        }
    }

    private void write(List<MasterContents> masters, Path partial) throws IOException, ToolException {
        List<BackupManifest.Part> parts = new ArrayList<>();
        for (MasterContents master : masters) {
            Path file = partial.resolve("shard-" + (parts.size() + 1) + ".rdb");
            if (!master.hasData() || !download(master.address(), file)) {
                scan(master, file);
            }
            Fsync.path(file);
            parts.add(new BackupManifest.Part(file, master.master().slots(), Files.size(file)));
        }
        if (masters.size() > 1) {
            StableCluster.requireUnchanged(
                    nodes, masters.stream().map(MasterContents::master).toList());
        }
        Fsync.path(Files.writeString(
                partial.resolve(BackupManifest.FILE_NAME), new BackupManifest(parts).toJson(Instant.now())));
        Fsync.path(Files.writeString(
                partial.resolve(NOTE_FILE),
                "The data of " + target.side().seed() + " before a transfer. 'vedette restore' puts it back.\n"));
        // Read it back as a restore would.
        Demands demands = Demands.of(BackupManifest.read(partial).parts());
        try {
            SizeCheck.require(target, demands);
        } catch (ToolException tooLarge) {
            throw tooLarge.withMessage(
                    "the target could not take its own backup back: " + tooLarge.getMessage() + ", or " + WAIVER);
        }
    }

    private void scan(MasterContents master, Path file) throws IOException, ToolException {
        try (BlockingConnection server = nodes.open(master.address())) {
            ScanBackup scan = new ScanBackup(nodes.connector(), server, file);
            if (master.hasData()) {
                scan.writeVerified(completeness, out);
            } else {
                scan.writeAll();
            }
        } catch (ToolException failure) {
            throw failure.withMessage("cannot back up the target: " + failure.getMessage() + "\nTo continue without a"
                    + " backup of the target, pass --no-backup.");
        }
    }

    /** Returns false if the master does not allow replication. */
    private boolean download(Endpoint master, Path file) throws IOException, ToolException {
        try {
            nodes.download(master, file);
            return true;
        } catch (ToolException failure) {
            if (!SnapshotDownload.isForbidden(failure, nodes.connector(), master)) {
                throw failure;
            }
            out.println(master + " sends no snapshot, so its keys are backed up with SCAN and DUMP.");
            return false;
        }
    }

    public void deleteIfEmpty() {
        Path finished = path;
        if (empty && finished != null) {
            path = null;
            try {
                Directories.delete(finished);
            } catch (IOException failure) {
                out.println("Warning: cannot delete " + finished + ": " + failure.getMessage());
            }
        }
    }
}
