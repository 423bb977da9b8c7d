package dev.vedette.tools.transfer.check;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.snapshot.ScanBackup;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.Conversion;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.MasterContents;
import dev.vedette.tools.transfer.destination.RequestLimits;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds out which demands a running source makes on the target. */
public record SourceSurvey(Side source, List<Member> shards, boolean scans, TransferTarget target, PrintWriter out) {

    public void requireDistinct() throws ToolException {
        Set<String> ids = new HashSet<>();
        for (Member shard : shards) {
            InfoFields info = source.nodes().info(shard.address());
            ids.add(info.text(MasterWatch.isMaster(info) ? "run_id" : "master_replid"));
        }
        for (Member master : target.masters()) {
            InfoFields info = target.side().nodes().info(master.address());
            CredentialOptions.require(
                    !ids.contains(info.text("run_id")) && !ids.contains(info.text("master_replid")),
                    "the source and the target are the same cluster or replication group");
        }
    }

    /** Checks the commands with which the copy can reproduce any later write. */
    public void checkWriteCommands(Findings findings) throws ToolException {
        for (Member master : target.masters()) {
            String key = CommandProbe.unusedKey(master);
            List<byte[][]> probes =
                    List.of(ServerConnections.utf8("UNLINK", key), ServerConnections.utf8("RESTORE", key, "0", ""));
            for (String error : CommandProbe.unavailable(target.side().nodes(), master.address(), probes)) {
                findings.warning(master + " may refuse the source's later writes, which fails the transfer: " + error);
            }
        }
    }

    /** Returns the demands of a snapshot in the spool directory. A real run reads none if the target clearly takes data of this size. */
    public Demands demands(Staging spool, boolean dryRun, Findings findings) throws ToolException {
        List<BackupManifest.Part> parts = new ArrayList<>();
        if (dryRun || isInDoubt(spool)) {
            out.println("Reading a snapshot of the source, to check it against the target.");
            for (Member shard : shards) {
                Path file = spool.file("survey-" + shard.slots().first() + ".rdb");
                if (findings.attempt(() -> download(shard.address(), file))) {
                    parts.add(new BackupManifest.Part(file, shard.slots(), -1));
                }
            }
        }
        if (!target.version().equals(ServerVersion.VEDETTE)) {
            parts.forEach(
                    part -> findings.attempt(() -> Conversion.rewrite(part.file(), part.file(), target.version())));
        }
        Demands demands = Demands.of(parts);
        List<Endpoint> masters = shards.stream().map(Member::address).toList();
        demands.libraries()
                .addAll(FunctionLibraries.ofNewcomers(source.nodes(), masters)
                        .code()
                        .values());
        demands.databases()
                .addAll(
                        target.takesAllDatabases()
                                ? MasterContents.of(source.nodes(), shards.getFirst())
                                        .databases()
                                : List.of(0));
        return demands;
    }

    private boolean isInDoubt(Staging spool) throws ToolException {
        long bytes = 0;
        for (Member shard : shards) {
            bytes += source.nodes().info(shard.address()).number("used_memory", 0);
        }
        boolean doubt = !target.version().equals(ServerVersion.VEDETTE)
                || spool.file(".").toFile().getUsableSpace() < bytes;
        for (Member master : target.masters()) {
            doubt = doubt || isRestrictive(master, bytes);
        }
        return doubt;
    }

    private boolean isRestrictive(Member master, long sourceBytes) throws ToolException {
        ServerConnections nodes = target.side().nodes();
        RequestLimits limits = RequestLimits.of(nodes, master.address());
        long longest = Math.min(sourceBytes, RequestLimits.DEFAULT_BYTES);
        if (limits.exceededBy(RequestLimits.DEFAULT_BYTES, longest, limits.freeBytes(sourceBytes, sourceBytes))
                != null) {
            return true;
        }
        InfoFields info = nodes.info(master.address());
        long limit = info.number("maxmemory", 0);
        return (limit > 0 && info.number("used_memory", 0) + sourceBytes > limit)
                || KeyPermissions.refusals(nodes, master).stream().anyMatch(CommandProbe::isUnavailable)
                || CommandProbe.refusal(nodes, master.address(), "FUNCTION", "LOAD", "") != null;
    }

    private void download(Endpoint master, Path file) throws ToolException {
        try {
            if (scans) {
                try (BlockingConnection server = source.nodes().open(master)) {
                    new ScanBackup(source.nodes().connector(), server, file)
                            .writeAllExcept(target.exclusions()::matches);
                }
            } else {
                source.nodes().download(master, file);
                target.exclusions().removeFrom(file);
            }
        } catch (IOException failure) {
            throw ToolException.failed("cannot spool the snapshot of " + master + " (--spool-dir)", failure);
        }
    }
}
