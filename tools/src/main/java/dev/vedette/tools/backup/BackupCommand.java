package dev.vedette.tools.backup;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ShardedGroups;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.datafile.RdbMerge;
import dev.vedette.tools.datafile.ShardMark;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.ShardSnapshots;
import dev.vedette.tools.snapshot.ScanBackup;
import dev.vedette.tools.snapshot.SnapshotDownload;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette backup}: downloads a snapshot, verifies it, fsyncs it, and only then gives it its final name. */
@Command(
        name = "backup",
        preprocessor = ConnectionOptions.ShortHelp.class,
        description =
                "Writes a consistent, checksummed backup of a running server, or of all shards of a group of nodes. The backup is an RDB file.")
public final class BackupCommand extends Tool {

    @Parameters(
            paramLabel = "FILE",
            description = "The backup file, or an existing directory in which to create vedette-TIME.rdb.")
    private Path destination = Path.of("");

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--force", description = "Replace FILE if it exists, once the new backup is complete.")
    private boolean force;

    @Option(names = "--scan", description = ScanBackup.OPTION)
    private boolean scan;

    @Mixin
    private final Completeness completeness = new Completeness();

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @Override
    protected int run(PrintWriter out) throws ToolException {
        connection.resolve(List.of());
        String name = arguments().matchedPositional(0).originalStringValues().getFirst(); // a path has no final slash
        if (name.endsWith("/") && !Files.isDirectory(destination)) {
            throw ToolException.usage(name + " is not a directory; create it first, or specify a file name");
        }
        Path file = Files.isDirectory(destination)
                ? DurableFiles.timestamped(destination, "vedette-", ".rdb")
                : destination;
        DurableFiles.requireReplaceable(file, force);
        try (Staging staging = Staging.in(DurableFiles.parent(file), "backup");
                Connector connector = new Connector(connection, true)) {
            Endpoint source = connector.locate();
            Path partial = staging.file("partial");
            connector.budget(source).sample();
            SlotSet owned = ShardMark.slotsOf(connector, source);
            boolean allShards = owned != null && owned.size() < SlotSet.SLOTS && isShardedGroup(connector, source);
            long keys = allShards
                    ? readShards(new ServerConnections(connector, out), source, staging, partial, out)
                    : readServer(connector, source, owned, partial, out);
            DurableFiles.requireReplaceable(file, force);
            DurableFiles.publish(partial, file);
            out.println("Backed up " + keys + (keys == 1 ? " key (" : " keys (") + Files.size(file) + " bytes) from "
                    + (allShards ? "all shards" : source) + " to " + file);
            return 0;
        } catch (IOException failure) {
            throw ToolException.failed("cannot write " + file, failure);
        }
    }

    /** Returns the number of keys. {@code owned} is null if the server does not reveal its slots. */
    private long readServer(Connector connector, Endpoint source, @Nullable SlotSet owned, Path file, PrintWriter out)
            throws IOException, ToolException {
        if (owned != null) {
            requireAllSlots(owned, "", out);
        }
        VerifiedRdb snapshot = read(connector, source, file, out);
        SlotSet slots = owned == null ? ShardMark.slotsWithKeys(file) : owned;
        if (owned == null) {
            requireAllSlots(slots, ", judging by its keys, because CLUSTER NODES was refused", out);
        }
        ShardMark.write(snapshot, slots);
        return snapshot.keys();
    }

    private static boolean isShardedGroup(Connector connector, Endpoint server) throws ToolException {
        try (Probe probe = new Probe(connector, server)) {
            return String.valueOf(probe.query(List.of("CLUSTER", "INFO")).text())
                    .contains(ShardedGroups.INFO_FIELD + ":");
        }
    }

    private long readShards(ServerConnections nodes, Endpoint seed, Staging staging, Path file, PrintWriter out)
            throws IOException, ToolException {
        try {
            Path directory = Files.createDirectory(staging.file("shards"));
            SequencedMap<Path, SlotSet> shards = new LinkedHashMap<>();
            new ShardSnapshots(nodes, scan, completeness, out)
                    .download(seed, directory, (_, _) -> {})
                    .forEach(part -> shards.put(part.file(), part.slots()));
            return RdbMerge.write(shards, FunctionLibraries::nameOf, file).keys();
        } finally {
            nodes.connector().reportEvictions(out);
        }
    }

    private void requireAllSlots(SlotSet slots, String evidence, PrintWriter out) throws ToolException {
        if (slots.size() < SlotSet.SLOTS) {
            String omission = "the server holds " + ShardMark.describe(slots) + evidence
                    + ". Use 'vedette cluster backup' for all shards.";
            completeness.require(List.of(omission), out);
        }
    }

    private VerifiedRdb read(Connector connector, Endpoint source, Path file, PrintWriter out)
            throws IOException, ToolException {
        try {
            return scan
                    ? new ScanBackup(connector, connector.open(source), file).writeVerified(completeness, out)
                    : SnapshotDownload.to(file, connector.openForSync(source), connector.saveWatch(source, out))
                            .verified();
        } catch (ToolException failure) {
            throw SnapshotDownload.advised(failure, connector, source);
        } finally {
            connector.reportEvictions(out);
        }
    }
}
