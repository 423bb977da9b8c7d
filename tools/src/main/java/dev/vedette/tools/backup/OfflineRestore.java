package dev.vedette.tools.backup;

import dev.vedette.file.Fsync;
import dev.vedette.tools.host.ServerDirectives;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Restores into the directory of a stopped server. Builds the new RDB file aside, and only then replaces the data files. */
public final class OfflineRestore {

    private static final int DEFAULT_DATABASES = 16;

    private final RestoreSource source;

    public OfflineRestore(RestoreSource source) {
        this.source = source;
    }

    /** Restores into this directory or, if it is null, into that of the configuration file. */
    public void run(@Nullable Path directory, PrintWriter out) throws ToolException {
        Timeline timeline = source.timeline();
        ServerDirectives config = source.settings.read();
        if (directory == null && !config.isGiven("dir")) {
            throw ToolException.usage(
                    "specify the data directory with --dir, or a --config file that sets 'dir'; or a running deployment with --host, --port or --sentinel");
        }
        Path target = directory == null ? config.directory() : directory;
        DataFiles files;
        try {
            files = RestoreSource.files(source.path(), config);
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + source.path(), failure);
        }
        try {
            restore(files, timeline, config, target, out);
        } catch (IOException failure) {
            throw ToolException.failed("cannot restore into " + target, failure);
        }
    }

    private void restore(DataFiles files, Timeline timeline, ServerDirectives config, Path target, PrintWriter out)
            throws IOException, ToolException {
        if (!Files.isDirectory(target)) {
            if (Files.exists(target)) {
                throw ToolException.usage(target + " is not a directory");
            }
            Files.createDirectories(target);
            Fsync.parentOf(target);
        }
        DataDirectory data = new DataDirectory(target, config);
        try (Closeable _ = ActiveServers.lockOut(target)) {
            ActiveServers.requireNoWriter(data.aofFiles());
            StoredMembership.requireNone(target, config);
            data.requireExpectedNames(files.path(), source.settings);
            List<FileReport> reports = source.verify(files, timeline, config, out);
            data.deleteLeftovers();
            try (Staging staging = Staging.in(target, "restore")) {
                VerifiedRdb rdb = RestoreSource.toRdb(reports, config, staging);
                Path restored = staging.file("restored.rdb");
                rdb.copyWithoutReplicationId(restored);
                Path kept = data.install(restored);
                out.println("Restored " + rdb.keys() + (rdb.keys() == 1 ? " key" : " keys") + " to " + data.dump());
                if (kept != null) {
                    out.println("The previous data files are in " + kept);
                }
                advise(rdb, config, out);
            }
        }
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
        if (config.hasMaster()) {
            out.println("Warning: " + config.file()
                    + " has 'replicaof'. Remove it, or the master's data will replace the restored data.");
        } else {
            out.println("Start the server as a master. It gets a new replication ID, so its replicas do a full sync.");
        }
    }
}
