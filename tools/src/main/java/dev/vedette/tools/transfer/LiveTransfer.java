package dev.vedette.tools.transfer;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.SearchIndexes;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.transfer.check.GroupUsers;
import dev.vedette.tools.transfer.check.SourceSurvey;
import dev.vedette.tools.transfer.check.UserCheck;
import dev.vedette.tools.transfer.copy.IndexCopy;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.Exclusions;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.fence.Fence;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.tools.transfer.report.Summary;
import dev.vedette.tools.transfer.verify.LiveVerification;
import dev.vedette.tools.transfer.verify.ScanVerification;
import dev.vedette.tools.transfer.verify.SourceActivity;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Copies a running deployment into another one, for import and export. */
final class LiveTransfer implements Transfer {

    private final Side source;
    private final Destination destination;
    private final TransferTarget target;
    private final LiveOptions options;
    private final boolean dryRun;
    private final StopSignals signals;
    private final Summary summary;
    private final PrintWriter out;
    private final LiveCopy copy;
    private final IndexCopy indexes;
    private final Fence fence;
    private final LiveVerification verification;
    private final Findings lateFindings;
    private final ScanVerification scanVerification;
    private @Nullable Staging spool;
    private boolean sourceStillWritten;

    LiveTransfer(
            Side source,
            Destination destination,
            LiveOptions options,
            boolean dryRun,
            StopSignals signals,
            Summary summary,
            PrintWriter out)
            throws ToolException {
        this.source = source;
        this.destination = destination;
        this.target = destination.target();
        this.options = options;
        this.dryRun = dryRun;
        this.signals = signals;
        this.summary = summary;
        this.out = out;
        lateFindings = new Findings(out);
        boolean merge = options.mode() == WriteMode.MERGE;
        target.exclude(new Exclusions(options.excluded));
        copy = new LiveCopy(source, target, merge, destination::keepCopy, out);
        indexes = new IndexCopy(target, true);
        fence = new Fence(source, copy, out);
        verification = new LiveVerification(source, copy, target, destination.continuity(), merge, out);
        scanVerification = new ScanVerification(source, copy, verification, target.exclusions(), merge, out);
    }

    @Override
    public void check(Findings findings) throws ToolException {
        boolean hasTarget = findings.attempt(destination::inspect);
        boolean hasSource = findings.attempt(() -> copy.locate(options.scan));
        findings.attempt(this::createSpool);
        if (hasTarget) {
            Demands demands = hasSource ? checkSource(findings) : new Demands();
            demands.addTo(target.unusable());
            findings.attempt(this::requireUsable);
            destination.check(demands, findings);
            if (spool != null) {
                // Frees the space of the surveyed snapshots.
                spool.close();
            }
            destination.checkBackup(findings);
            // A scan copies whole values, so an early expiry on the target loses nothing.
            if (copy.scans()) {
                target.importMode().checkLeftOn(options.mode().deletes(), findings);
            } else {
                target.importMode().check(findings);
            }
        }
    }

    private Staging createSpool() throws ToolException {
        try {
            spool = Staging.in(options.spoolDirectory, "import");
            return spool;
        } catch (IOException failure) {
            throw ToolException.failed("cannot write to " + options.spoolDirectory + " (--spool-dir)", failure);
        }
    }

    private Demands checkSource(Findings findings) throws ToolException {
        SourceSurvey survey = new SourceSurvey(source, copy.shards(), copy.scans(), target, out);
        survey.requireDistinct();
        copy.check(options.countsAsReplica, findings);
        findings.attempt(() -> new UserCheck(source, copy.shards(), target, findings).run());
        findings.attempt(() -> destination.durability().checkAgainst(source.nodes(), copy.shards(), findings));
        if (copy.scans()) {
            scanVerification.check(options.follow, options.fences(), findings);
        }
        findings.attempt(() -> indexes.check(copy.expectedIndexes(), options.mode(), findings));
        if (options.fences()) {
            findings.attempt(() -> fence.check(findings));
        }
        findings.attempt(() -> verification.check(options.demandsComparison(), findings));
        findings.attempt(() -> survey.checkWriteCommands(findings));
        return spool == null ? new Demands() : survey.demands(spool, dryRun, findings);
    }

    @Override
    public void keep() throws ToolException {
        destination.keep();
    }

    @Override
    public void copy() throws ToolException {
        copyUsers();
        Staging snapshots = createSpool();
        copy.deferWrites(this::prepareTarget);
        copy.start(snapshots);
        requireUsable();
        if (options.follow || options.fences()) {
            // The build of the indexes must not prolong the outage.
            copyIndexes();
            destination.requireComplete(omissions());
        }
        if (options.follow) {
            follow();
        }
        if (options.fences()) {
            awaitTargetReplicas();
            if (copy.scans()) {
                scanVerification.prepare();
            } else {
                verification.prepareFence(snapshots);
            }
        }
        copy.catchUp();
    }

    private void copyUsers() throws ToolException {
        GroupUsers users = GroupUsers.of(source, target);
        if (users != null) {
            users.copy(out);
        }
    }

    /** The Verify step waits for a replica's full sync, which must not prolong the outage. */
    private void awaitTargetReplicas() throws ToolException {
        Patience patience = source.nodes().patience();
        while (target.watch().view().masters().stream()
                        .anyMatch(master ->
                                ConnectedReplicas.offsets(master.info()).containsValue(-1L))
                && !patience.isExhausted()) {
            verification.keepUp();
            copy.poll();
        }
    }

    private void copyIndexes() throws ToolException {
        Retries retries = new Retries(source, out);
        while (true) {
            SearchIndexes current;
            try {
                current = copy.indexes();
            } catch (ToolException failure) {
                retries.failed(String.valueOf(failure.getMessage()));
                copy.poll();
                continue;
            }
            indexes.apply(current);
            if (indexes.hasCreatedAny()) {
                copy.whilePolling(() -> {
                    indexes.awaitBuilt();
                    return true;
                });
            }
            return;
        }
    }

    /** Names the data seen so far that the target cannot serve, and throws unless the operator has allowed it. */
    private void requireUsable() throws ToolException {
        List<String> found = target.version().equals(ServerVersion.VEDETTE)
                ? target.unusable().describe()
                : List.of();
        if (!found.isEmpty() && !options.allowsUnusable) {
            throw ToolException.refused(
                    String.join("; ", found) + ". Remove that data from the source, or pass --allow-unusable");
        }
        found.forEach(lateFindings::warning);
    }

    private void prepareTarget() throws ToolException {
        requireUsable();
        destination.requireComplete(omissions());
        destination.beginWrites();
        target.importMode().announce(out);
        destination.deleteReplacedData();
    }

    private void follow() throws ToolException {
        destination.continuity().watchEviction();
        verification.prepare();
        signals.expectCutOver();
        out.println(
                options.fences()
                        ? "In sync. Press Ctrl-C to fence the source and finish."
                        : "In sync. Stop the clients of the source, then press Ctrl-C to finish.");
        while (signals.awaitsCutOver()) {
            verification.keepUp();
            copy.poll();
            requireUsable();
            destination.continuity().watchEviction();
        }
    }

    @Override
    public void fence() throws ToolException {
        requireUsable();
        if (options.follow) {
            copyUsers();
        }
        if (options.fences()) {
            destination.requireComplete(omissions());
            destination.continuity().watchEviction();
            fence.engage();
            copy.catchUp();
        } else {
            out.println("Skipped without --fence.");
        }
    }

    @Override
    public void verify() throws ToolException {
        // The statistics name no key, so they prove nothing about a transfer with exclusions.
        boolean reliesOnOperator = options.follow
                && !options.fences()
                && !copy.scans()
                && target.exclusions().isEmpty();
        SourceActivity activity = reliesOnOperator ? new SourceActivity(source.nodes(), copy) : null;
        destination.endWrites();
        copyIndexes();
        if (copy.scans()) {
            scanVerification.run(options.fences());
        } else {
            verification.run(options.fences(), Objects.requireNonNull(spool));
        }
        if (options.fences() || copy.scans()) {
            // The absence of writes is confirmed last, which needs the running copy.
            copy.whilePolling(() -> {
                destination.makeDurable();
                return true;
            });
            if (copy.scans()) {
                scanVerification.requireNoWrites(options.fences());
            }
            if (options.fences()) {
                fence.confirm();
            }
            finishCopy();
        } else {
            finishCopy();
            destination.makeDurable();
            sourceStillWritten = activity != null && activity.writes() == SourceActivity.Writes.CERTAIN;
        }
        target.importMode().requireOff();
        long keys = destination.keys();
        destination.continuity().require();
        requireUsable();
        destination.requireComplete(omissions());
        signals.commit();
        out.println(summary.line(copy.shards().size(), keys));
    }

    private String omissions() {
        return verification.caveat()
                + indexes.caveat()
                + copy.caveat()
                + (sourceStillWritten
                        ? " Clients still write to the source, and those writes are not copied. Stop the clients, or pass --fence."
                        : "");
    }

    private void finishCopy() throws ToolException {
        copy.finish();
        if (!verification.isCurrent()) {
            throw ToolException.failed(
                    "the data had to be copied again during the verification, so it is not verified");
        }
    }

    @Override
    public void finish(boolean succeeded, ClosingReport report) {
        verification.close();
        copy.close();
        if (!succeeded) {
            fence.lift();
        }
        if (options.fences()) {
            fence.describe(report);
        } else if (succeeded) {
            report.source("unchanged. It still accepts writes, and later ones are not copied.");
        }
        report.sourceEvictions(source.nodes().connector().evictions());
        destination.finish(succeeded, target.exclusions().caveat() + omissions(), report);
        if (spool != null) {
            spool.close();
        }
    }
}
