package dev.vedette.tools.transfer.offline;

import dev.vedette.file.Fsync;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.datafile.ActiveServers;
import dev.vedette.tools.datafile.FileReport;
import dev.vedette.tools.datafile.RdbScan;
import dev.vedette.tools.datafile.Timeline;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.topology.SlotSet;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Restores into the directory of a stopped server. Builds the new RDB file aside, and only then replaces the data files. */
public final class OfflineRestore {

    private static final int DEFAULT_DATABASES = 16;

    private final RestoreSource source;
    private final Timeline timeline;
    private final ServerDirectives config;
    private final Path target;
    private final DataDirectory data;
    private final PrintWriter out;
    private final StoredMembership membership = new StoredMembership();
    private List<FileReport> reports = List.of();
    private @Nullable Closeable lock;
    private @Nullable Staging staging;
    private @Nullable VerifiedRdb rdb;

    /** Restores into this directory or, if it is null, into that of the configuration file. Call the methods in order. */
    public OfflineRestore(RestoreSource source, @Nullable Path directory, PrintWriter out) throws ToolException {
        this.source = source;
        this.out = out;
        timeline = source.timeline();
        config = source.settings.read();
        CredentialOptions.require(
                directory != null || config.isGiven("dir"),
                "specify the data directory with --dir, or a --config file that sets 'dir'; or a running deployment with --host, --port or --sentinel");
        target = directory == null ? config.directory() : directory;
        CredentialOptions.require(Files.isDirectory(target) || !Files.exists(target), target + " is not a directory");
        data = new DataDirectory(target, config);
    }

    /** Locks the directory against servers, if it exists, and throws if a restore into it would have no lasting effect. */
    public void checkDirectory() throws ToolException {
        Path from = RestoreSource.files(source.path(), config).path();
        if (!DurableFiles.canCreateFilesIn(target)) {
            throw ToolException.failed("cannot restore into " + target + ": it is not writable");
        }
        try {
            if (Files.isDirectory(target)) {
                lock = ActiveServers.lockOut(target);
                ActiveServers.requireNoWriter(data.aofFiles());
                membership.requireNone(target, config);
                data.requireExpectedNames(from, source.settings);
            }
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    /** Reports a configuration with which the server would discard the restored data. */
    public void checkConfiguration(Findings findings) {
        if (config.hasMaster()) {
            findings.omission(config.file()
                    + " has 'replicaof'. Remove it, or the master's data will replace the restored data.");
        }
    }

    /** Verifies the source completely. */
    public void checkSource() throws ToolException {
        try {
            reports = source.verify(RestoreSource.files(source.path(), config), timeline, config, out);
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + source.path(), failure);
        }
        if (reports.stream().mapToLong(FileReport::usableBytes).sum() > DurableFiles.freeBytes(target)) {
            out.println("Warning: " + target + " has less free space than the size of the source.");
        }
        VerifiedRdb base = reports.getFirst().rdb();
        SlotSet slots = base == null ? null : base.shardSlots();
        if (slots != null && slots.size() < SlotSet.SLOTS) {
            out.println("Warning: the source is the backup of one shard, with keys only in the slots " + slots + ".");
        }
    }

    /** Writes the new RDB file beside the data files. */
    public void stage() throws ToolException {
        try {
            if (lock == null) {
                Files.createDirectories(target);
                Fsync.parentOf(target);
                checkDirectory();
            }
            data.deleteLeftovers();
            Staging created = Staging.in(target, "restore");
            staging = created;
            rdb = RestoreSource.toRdb(reports, config, () -> created);
            rdb.copyWithoutReplicationId(stagedFile());
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    /** Reads the new file back. Refuses search indexes that the server would ignore, unless that is waived. */
    public void verifyStaged(Completeness completeness) throws ToolException {
        try {
            if (RdbScan.read(stagedFile()).keys() != Objects.requireNonNull(rdb).keys()) {
                throw ToolException.damaged(source.path() + " changed while it was being read");
            }
        } catch (IOException failure) {
            throw failed(failure);
        }
        if (membership.keepsIndexes() && hasIndexes()) {
            String omission = "this shard keeps the search indexes of its cluster, and ignores those of the source."
                    + " Only a restore into the running cluster replaces them.";
            completeness.require(List.of(omission), out);
        }
    }

    private boolean hasIndexes() throws ToolException {
        BackupManifest.Part file = new BackupManifest.Part(stagedFile(), SlotSet.of(0, SlotSet.SLOTS - 1), -1);
        return !Demands.of(List.of(file)).indexes().creates().isEmpty();
    }

    /** Replaces the data files. Returns the source that restores the previous data, or null if there was none. */
    public @Nullable Path install() throws ToolException {
        VerifiedRdb restored = Objects.requireNonNull(rdb);
        try {
            Path kept = data.install(stagedFile());
            out.println(
                    "Restored " + restored.keys() + (restored.keys() == 1 ? " key" : " keys") + " to " + data.dump());
            if (kept != null) {
                out.println("The previous data files are in " + kept);
            }
            advise(restored, config, out);
            boolean prefersAof = config.file() == null || config.getBool("appendonly");
            return kept == null ? null : data.loadedFrom(kept, prefersAof);
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    /** Deletes the staged files and unlocks the directory. */
    public void close() {
        try (Closeable _ = lock) {
            if (staging != null) {
                staging.close();
            }
        } catch (IOException stillLocked) {
            // The lock ends with the process.
        }
    }

    private Path stagedFile() {
        return Objects.requireNonNull(staging).file("restored.rdb");
    }

    private ToolException failed(IOException cause) {
        return ToolException.failed("cannot restore into " + target, cause);
    }

    private static void advise(VerifiedRdb rdb, ServerDirectives config, PrintWriter out) {
        if (config.file() == null && rdb.databases() > DEFAULT_DATABASES) {
            out.println("Warning: the server needs 'databases " + rdb.databases() + "' or more to load this data.");
        }
        if (rdb.keys() == 0) {
            out.println(
                    "Warning: the data set is empty. Replicas follow it only with 'replica-refuse-empty-master no'.");
        }
        if (!config.getString("write-quorum").equals("off")) {
            out.println(
                    "Warning: in quorum mode this data can only start a new group. An existing group would replace it.");
        }
        if (!config.hasMaster()) {
            out.println("Start the server as a master. It gets a new replication ID, so its replicas do a full sync.");
        }
    }
}
