package dev.vedette.tools.transfer;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.archive.ArchiveReplay;
import dev.vedette.tools.archive.OpenArchive;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.datafile.RdbExcerpt;
import dev.vedette.tools.datafile.Timeline;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.check.TargetGroup;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.offline.OfflineRestore;
import dev.vedette.tools.transfer.offline.RestoreSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vedette restore}. */
@Command(
        name = "restore",
        preprocessor = ConnectionOptions.ShortHelp.class,
        description = {
            "Replaces the data of a running server, replication group or cluster (--node, --socket, --sentinel or their variables), after backing it up.",
            "With --dir or --config, restores into the directory of a stopped server, and keeps the previous files in a subdirectory."
        })
public final class RestoreCommand extends Tool {

    @Mixin
    private final RestoreSource source = new RestoreSource();

    @Option(
            names = "--list",
            description =
                    "Print the restorable times and the flushes of a continuous backup, or of a node's directory.")
    private boolean list;

    @Option(
            names = "--group",
            paramLabel = "ID",
            description = "The group whose continuous backup to restore, if SOURCE has several.")
    private String group = "";

    @Option(
            names = "--match",
            paramLabel = "PATTERN",
            description = "Restore only the keys that match this glob pattern, and keep all other data.")
    private @Nullable String pattern;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The data directory; created if missing. Default: the 'dir' in the --config file")
    private @Nullable Path directory;

    @Mixin
    private final ConnectionOptions target = new ConnectionOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Replace a running deployment's data without confirmation.")
    private boolean confirmed;

    @Mixin
    private final TransferOptions options = new TransferOptions();

    @Option(names = "--allow-partial", description = RestoreRequest.ALLOW_PARTIAL)
    private boolean allowPartial;

    @Option(
            names = "--undo",
            description =
                    "Put back only the databases that a transfer changed, from its backup. Later writes to them are lost.")
    private boolean undo;

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print version information and exit.")
    boolean version;

    @Override
    protected int run(PrintWriter out) throws ToolException {
        String argument =
                arguments().matchedPositional(0).originalStringValues().getFirst(); // a path would garble a URL
        try (OpenArchive archive = OpenArchive.reaching(argument, list ? Timeline.END : source.second())) {
            if (list && archive != null) {
                archive.list(out);
            } else if (list) {
                RestorePoints.list(source.path(), out);
            } else {
                restore(archive, out);
            }
            return 0;
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + argument, failure);
        }
    }

    private void restore(@Nullable OpenArchive archive, PrintWriter out) throws IOException, ToolException {
        if (target.isGiven() || (directory == null && !source.namesConfig())) {
            target.resolve(List.of());
        }
        // There is no default address, because a restore deletes data.
        CredentialOptions.require(
                target.isGiven() || !(undo || pattern != null),
                (undo ? "--undo" : "--match") + " needs a running deployment");
        CredentialOptions.require(
                !target.isGiven() || directory == null, "specify either --dir or a running deployment");
        CredentialOptions.require(
                !undo || (pattern == null && archive == null), "--undo needs the backup of a transfer, and no --match");
        CredentialOptions.require(group.isEmpty() || archive != null, "--group needs a continuous backup");
        try (RestoreFiles derived = new RestoreFiles(source, out)) {
            RestoredSettings settings = archive == null ? null : replay(archive, derived.staging(), out);
            if (pattern != null) {
                select(pattern, derived, out);
            }
            if (target.isGiven()) {
                restoreRunning(pattern == null && !options.dryRun ? settings : null, out);
            } else {
                new Pipeline(this, options, out).restore(new OfflineRestore(source, directory, out));
            }
        }
    }

    private RestoredSettings replay(OpenArchive archive, Staging staging, PrintWriter out)
            throws IOException, ToolException {
        ArchiveReplay replay = ArchiveReplay.of(archive, source.second(), group);
        RestoredSettings settings = new RestoredSettings(replay.archive().groupId(), replay.settings(staging));
        source.replaceWith(replay.toRdb(source.stopsAtFlush(), source::replay, staging, out));
        return settings;
    }

    private void select(String glob, RestoreFiles derived, PrintWriter out) throws IOException, ToolException {
        CredentialOptions.require(
                !Files.exists(source.path().resolve(BackupManifest.FILE_NAME)),
                "--match needs one file of a cluster backup");
        Path all = source.verifiedRdb(source.path(), derived::staging, out);
        Path matching = derived.staging().file("matching.rdb");
        source.replaceWith(RdbExcerpt.matching(ByteText.encode(glob)).write(all, matching) ? matching : all);
    }

    private void restoreRunning(@Nullable RestoredSettings settings, PrintWriter out) throws ToolException {
        Connector connector = new Connector(target, true);
        try (ServerConnections nodes = new ServerConnections(connector, out)) {
            WriteMode mode = undo ? WriteMode.UNDO : pattern != null ? WriteMode.MERGE : WriteMode.REPLACE_ALL;
            Pipeline pipeline = new Pipeline(this, options, out);
            Side side = new Side(nodes, pipeline.lookUp(connector), connector.access());
            TargetGroup nodeGroup = settings == null ? null : TargetGroup.of(nodes, side.seed());
            pipeline.restore(new RestoreRequest(source, mode, confirmed, allowPartial), side);
            if (settings != null) {
                settings.applyTo(nodeGroup, out);
            }
        }
    }
}
