package dev.vedette.tools.transfer;

import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Background;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.transfer.check.PartialBackup;
import dev.vedette.tools.transfer.copy.FileCopy;
import dev.vedette.tools.transfer.copy.IndexCopy;
import dev.vedette.tools.transfer.destination.Changes;
import dev.vedette.tools.transfer.destination.Conversion;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.keep.StagedDatabases;
import dev.vedette.tools.transfer.keep.Undo;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.tools.transfer.verify.FileVerification;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Restores RDB files into a running deployment with ordinary write commands. Replicas, AOFs and write quorums handle them like
 * any others, so no role changes and no node loses its place in an in-sync set.
 */
final class FileTransfer implements Transfer {

    private static final long POLL_MILLIS = 50;

    private final RestoreRequest request;
    private final Destination destination;
    private final TransferTarget target;
    private final FileVerification verification;
    private final IndexCopy indexes;
    private final PrintWriter out;
    private final RestoreFiles files;
    private Demands demands = new Demands();

    /** Null if the keys are written in place. */
    private @Nullable StagedDatabases staged;

    FileTransfer(RestoreRequest request, Destination destination, PrintWriter out) {
        this.request = request;
        this.destination = destination;
        this.target = destination.target();
        this.verification = new FileVerification(target, destination.continuity(), out);
        this.indexes = new IndexCopy(target, false);
        this.files = new RestoreFiles(request.source(), out);
        this.out = out;
    }

    @Override
    public void check(Findings findings) throws ToolException {
        boolean readable = findings.attempt(this::readSource);
        destination.inspect();
        findings.attempt(() ->
                PartialBackup.check(request.mode(), request.allowPartial(), demands, destination.contents(), findings));
        if (!demands.isReadableBy(target.version())) {
            findings.attempt(() -> demands = Conversion.adapt(demands, target.version(), files.staging()));
        }
        if (readable && request.mode() == WriteMode.REPLACE_ALL && destination.hadData()) {
            out.println("The restore replaces all keys and function libraries with the source's "
                    + Table.count(demands.keys(), "key") + ".");
            staged = StagedDatabases.plan(target, demands);
        }
        destination.check(demands, findings);
        findings.attempt(() -> destination.durability().requirePersistence(findings));
        findings.attempt(() -> indexes.check(demands.indexes(), request.mode(), findings));
        destination.checkBackup(findings);
        target.importMode().checkLeftOn(request.mode().deletes(), findings);
        verification.check(findings);
    }

    private void readSource() throws ToolException {
        List<BackupManifest.Part> parts = files.load();
        if (request.mode() == WriteMode.UNDO) {
            Undo undo = new Undo(Changes.read(request.source().path()));
            destination.limitTo(undo);
            parts = undo.select(parts, files.staging());
        }
        demands = Demands.of(parts);
        out.println("Verified " + Table.count(demands.keys(), "key") + " in "
                + Table.count(demands.parts().size(), "file") + ".");
    }

    @Override
    public void keep() throws ToolException {
        if (destination.hadData() && !request.confirmed()) {
            confirm();
            // The confirmation may have taken long.
            Findings again = new Findings(new PrintWriter(Writer.nullWriter()), destination.completeness());
            destination.refresh();
            destination.check(demands, again);
            staged = staged == null ? null : StagedDatabases.plan(target, demands);
            destination.checkBackup(again);
            again.requireNoProblems();
        }
        destination.keep();
    }

    private void confirm() throws ToolException {
        out.print("Type 'yes' to replace this data: ");
        out.flush();
        // A signal cannot interrupt a thread that reads standard input.
        Background<String> answer = new Background<>(() -> Objects.requireNonNullElse(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine(), ""));
        while (!answer.isDone()) {
            target.side().nodes().pause(POLL_MILLIS);
        }
        out.println();
        if (!answer.result().strip().matches("(?i)y(es)?")) {
            throw ToolException.refused("not confirmed, so nothing was changed. In a script, pass --yes.");
        }
    }

    @Override
    public void copy() throws ToolException {
        destination.beginWrites();
        if (staged == null || !stage(staged)) {
            staged = null;
            verification.begin(destination.deletions());
            new FileCopy(target, out).run(demands, IntUnaryOperator.identity(), true, destination.deletions());
        }
    }

    /** Returns false if both datasets do not fit in memory after all, and the restore may continue in place. */
    private boolean stage(StagedDatabases spare) throws ToolException {
        out.println("Staging in " + spare + ". Clients see the previous data until the swap.");
        try {
            new FileCopy(target, out).run(demands, spare::of, false, spare.deletions());
            return true;
        } catch (ToolException failure) {
            if (!String.valueOf(failure.getMessage()).contains(": OOM ") || !spare.discard()) {
                throw failure;
            }
            out.println("The target cannot hold both datasets. Replacing its data in place.");
            return false;
        }
    }

    @Override
    public void fence() {
        out.println("A file needs no fence.");
    }

    @Override
    public void verify() throws ToolException {
        destination.endWrites();
        StagedDatabases spare = staged;
        if (spare == null) {
            verification.run(demands.parts(), IntUnaryOperator.identity(), false, destination.retainsData());
        } else {
            verification.run(demands.parts(), spare::of, true, false);
            spare.swap(destination.continuity());
        }
        indexes.apply(demands.indexes());
        destination.makeDurable();
        indexes.awaitBuilt();
        // A build can evict keys.
        destination.continuity().require();
        if (spare == null) {
            verification.requireNoLaterFlush();
        }
        target.importMode().requireOff();
        destination.requireComplete(omissions());
        int masters = target.masters().size();
        int replicas =
                ConnectedReplicas.of(target.side().nodes(), target.masters()).count();
        out.println("Restored " + Table.count(demands.keys(), "key") + " to "
                + (request.mode() == WriteMode.REPLACE_ALL || request.mode() == WriteMode.UNDO
                        ? Table.count(masters, "master") + " and " + Table.count(replicas, "replica")
                        : Table.count(masters, "shard"))
                + ".");
        destination.requireAllReplicas();
    }

    private String omissions() {
        return verification.caveat() + indexes.caveat();
    }

    @Override
    public void finish(boolean succeeded, ClosingReport report) {
        files.close();
        destination.finish(succeeded, omissions(), report);
        StagedDatabases spare = staged;
        if (spare != null && !spare.isSwapped() && report.isTargetTouched()) {
            report.target(
                    spare.discard() && destination.continuity().isUnbroken()
                            ? "unchanged."
                            : "not replaced, but it may have lost data, or have staged keys left in " + spare + ".");
        }
    }
}
