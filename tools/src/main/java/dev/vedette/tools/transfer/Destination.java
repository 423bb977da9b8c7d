package dev.vedette.tools.transfer;

import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.check.MasterCheck;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.Continuity;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.MasterContents;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.fence.Fence;
import dev.vedette.tools.transfer.keep.SafetyBackup;
import dev.vedette.tools.transfer.keep.Undo;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.tools.transfer.report.Invocation;
import dev.vedette.tools.transfer.verify.Durability;
import dev.vedette.tools.transfer.verify.TargetReplicas;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The target's part in each step, which is the same for files and for a running source. */
final class Destination {

    static final String PUT_BACK = "put the previous data back";

    private static final String PUT_COPY_BACK = "return to the copy with the writes that the source lost";

    private enum State {
        UNCHANGED,
        INCOMPLETE,
        VERIFIED,
        DURABLE
    }

    private final Side side;
    private final ServerConnections nodes;
    private final WriteMode mode;
    private final Completeness completeness;
    private final Invocation invocation;
    private final PrintWriter out;
    private final TransferTarget target;
    private final SafetyBackup backup;
    private final Continuity continuity;
    private final TargetReplicas replicas;
    private final Durability durability;
    private final List<Path> copies = new ArrayList<>();
    private List<MasterContents> contents = List.of();
    private @Nullable Undo undo;
    private volatile State state = State.UNCHANGED;

    Destination(Side side, WriteMode mode, TransferOptions options, Invocation invocation, PrintWriter out) {
        this.side = side;
        this.nodes = side.nodes();
        this.mode = mode;
        this.completeness = options.completeness;
        this.invocation = invocation;
        this.out = out;
        target = new TransferTarget(side, out);
        backup = new SafetyBackup(target, options.backupDirectory, options.noBackup, completeness, out);
        continuity = new Continuity(target);
        replicas = new TargetReplicas(target);
        durability = new Durability(target, options.allowsMemoryOnly || completeness.isWaived(), out);
    }

    TransferTarget target() {
        return target;
    }

    Continuity continuity() {
        return continuity;
    }

    Durability durability() {
        return durability;
    }

    Completeness completeness() {
        return completeness;
    }

    List<MasterContents> contents() {
        return contents;
    }

    boolean hadData() {
        return contents.stream().anyMatch(MasterContents::hasData);
    }

    /** Returns whether keys or libraries that the source lacks may remain. */
    boolean retainsData() {
        return switch (mode) {
            case MERGE, UNDO -> true;
            case REPLACE_ALL -> false;
            case FILL, REPLACE_KEYS ->
                contents.stream()
                        .anyMatch(master -> master.libraries() > 0
                                || !master.databases().stream().allMatch(target::takes));
        };
    }

    /** Finds and lists the masters. */
    void inspect() throws ToolException {
        refresh();
        Table table = new Table("TARGET", "KEYS", "LIBRARIES", "REPLICAS");
        for (MasterContents master : contents) {
            table.add(
                    master.address(),
                    master.keys(),
                    master.libraries(),
                    ConnectedReplicas.offsets(master.info()).size());
        }
        table.print(out);
    }

    void refresh() throws ToolException {
        target.locate();
        contents = MasterContents.of(nodes, target.masters());
    }

    void check(Demands demands, Findings findings) {
        findings.attempt(() -> target.changes().expect(demands));
        findings.attempt(() -> Fence.requireUnfenced(side, target.masters()));
        for (MasterContents master : contents) {
            findings.attempt(() -> new MasterCheck(target, master, mode, demands, findings).run(deletions()));
        }
        findings.attempt(() -> replicas.check(findings));
        findings.attempt(() -> durability.check(mode.deletes(), findings));
    }

    void checkBackup(Findings findings) {
        findings.attempt(() -> backup.check(contents, findings));
        boolean deletesIndexes = mode.deletes()
                && mode != WriteMode.UNDO
                && contents.stream().anyMatch(MasterContents::hasSearchIndexes);
        if (deletesIndexes && !backup.isWaived() && !target.version().equals(ServerVersion.VEDETTE)) {
            findings.omission("the target is not Vedette, so its backup cannot put its search indexes back.");
        }
        if (mode == WriteMode.MERGE && hadData() && !backup.isWaived()) {
            findings.warning(
                    "putting the previous data back reverts the merged databases whole, with any later writes to them.");
        }
    }

    void keep() throws ToolException {
        refresh();
        continuity.record();
        backup.take(contents);
        // Printed now, because SIGKILL allows no closing report.
        putBack().ifPresent(command -> out.println(ClosingReport.line(PUT_BACK, command)));
    }

    /** Backs up the copy before the source's changed history replaces part of it. */
    void keepCopy() throws ToolException {
        if (backup.isWaived()) {
            out.println("Warning: with --no-backup, the copied writes that the source has lost are not kept.");
            return;
        }
        copies.add(backup.takeAnother());
        out.println(ClosingReport.line(PUT_COPY_BACK, restoreCommand(copies.getLast())));
    }

    /** Returns the commands that delete the replaced data on a master. */
    List<byte[][]> deletions() {
        List<byte[][]> commands = new ArrayList<>();
        if (mode.deletes()) {
            String flush = mode == WriteMode.REPLACE_ALL || target.takesAllDatabases() ? "FLUSHALL" : "FLUSHDB";
            boolean beforeRedis7 = RdbVersion.of(target.version()) == RdbVersion.REDIS_5;
            commands.add(beforeRedis7 ? ServerConnections.utf8(flush) : ServerConnections.utf8(flush, "SYNC"));
            if (mode == WriteMode.REPLACE_ALL && !beforeRedis7) {
                commands.add(ServerConnections.utf8("FUNCTION", "FLUSH"));
            }
        }
        return undo == null
                ? commands
                : undo.deletions(commands.getFirst(), contents.stream().anyMatch(MasterContents::hasSearchIndexes));
    }

    void limitTo(Undo scope) {
        undo = scope;
    }

    void deleteReplacedData() throws ToolException {
        if (mode.deletes()) {
            for (int database : contents.stream()
                    .flatMap(master -> master.databases().stream())
                    .filter(target::takes)
                    .toList()) {
                target.changes().recordDatabase(database);
            }
            for (Member master : target.masters()) {
                for (Reply reply : nodes.pipeline(master.address(), deletions())) {
                    ServerConnections.checked(master.address(), "the flush", reply);
                }
            }
        }
    }

    void beginWrites() throws ToolException {
        target.locate();
        continuity.beginWrites();
        replicas.record();
        state = State.INCOMPLETE;
    }

    /** Fixes the servers that Verify applies to. The copy has dealt with any earlier restart or failover. */
    void endWrites() throws ToolException {
        target.locate();
        if (continuity.record()) {
            replicas.record();
        }
        if (continuity.hasRestarted() && hadData() && retainsData()) {
            throw ToolException.failed("the target has restarted, and may have lost keys of its own");
        }
        continuity.require();
    }

    /** Waits until the verified data is on the replicas and on disk. */
    void makeDurable() throws ToolException {
        continuity.require();
        state = State.VERIFIED;
        durability.persist(() -> replicas.await(mode == WriteMode.REPLACE_ALL));
        continuity.require();
        state = State.DURABLE;
    }

    /** Throws if a server is unsaved, or if there are {@code omissions}, which are sentences with a leading space. */
    void requireComplete(String omissions) throws ToolException {
        String missing = omissions + durability.caveat();
        if (!missing.isEmpty() && !completeness.isWaived()) {
            throw state == State.UNCHANGED
                    ? ToolException.refused(Completeness.advise("the transfer would be incomplete." + missing))
                    : ToolException.failed(Completeness.advise("the transfer is incomplete." + missing));
        }
    }

    void requireAllReplicas() throws ToolException {
        replicas.requireNoneUnreachable();
    }

    long keys() throws ToolException {
        long keys = 0;
        for (Member master : target.masters()) {
            Map<String, Long> counts = ServerConnections.keysByDatabase(nodes.info(master.address()));
            keys += target.takesAllDatabases()
                    ? counts.values().stream().mapToLong(Long::longValue).sum()
                    : counts.getOrDefault("db0", 0L);
        }
        return keys;
    }

    /** Ends import mode and describes the target. {@code caveat} follows the statement of success. */
    void finish(boolean succeeded, String caveat, ClosingReport report) {
        if (state == State.UNCHANGED) {
            backup.deleteIfEmpty();
            return;
        }
        if (succeeded) {
            backup.deleteIfEmpty();
            report.target("has the source's data" + durability.describe() + "." + caveat);
        } else if (state == State.INCOMPLETE) {
            report.target("incomplete; do not use it."
                    + (hadData() && backup.path() == null ? " Its previous data has no backup." : ""));
        } else {
            report.target("has received the data, but it is not confirmed as final"
                    + (state == State.DURABLE ? "." : ", replicated or saved."));
        }
        durability.finish(report);
        target.importMode().finish(report);
        copies.forEach(copy -> report.command(PUT_COPY_BACK, restoreCommand(copy)));
        putBack().ifPresent(command -> report.command(PUT_BACK, command));
    }

    private Optional<String> putBack() {
        return Optional.ofNullable(backup.path()).map(this::restoreCommand);
    }

    private String restoreCommand(Path from) {
        // After a success, clients write to the target, so its data deserves a backup in turn.
        List<String> arguments = state == State.DURABLE
                ? List.of(
                        from.toString(),
                        "--yes",
                        "--backup-dir",
                        DurableFiles.parent(from).toString())
                : List.of(from.toString(), "--yes", "--no-backup");
        // The target's limits, which the operator has accepted, apply to that restore too.
        String memoryOnly = durability.mayBeMemoryOnly() ? " " + Durability.ALLOW_MEMORY_ONLY : "";
        return side.shellCommand("restore", address(), arguments)
                + (completeness.isWaived() ? " " + Completeness.OPTION : memoryOnly)
                + (mode == WriteMode.REPLACE_ALL ? "" : " --undo");
    }

    /** Prefers the sentinels, which also find the master after a later failover. */
    private String address() {
        return invocation.has("--sentinel") && !invocation.has("--sentinel-password")
                ? invocation.select("--sentinel", "--master-name", "--sentinel-user", "--sentinel-password-file")
                : Side.addressOptions(target.masters().getFirst().address());
    }
}
