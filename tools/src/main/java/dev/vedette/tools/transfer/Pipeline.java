package dev.vedette.tools.transfer;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.offline.OfflineRestore;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.tools.transfer.report.Invocation;
import dev.vedette.tools.transfer.report.Summary;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;

/** Runs the five steps of a transfer, and ends every outcome with a {@link ClosingReport}. */
public final class Pipeline {

    private final Tool command;
    private final Invocation invocation;
    private final TransferOptions options;
    private final PrintWriter out;
    private final StopSignals signals = new StopSignals();
    private @Nullable Side cluster;

    /** Takes over the command's signals. The transfer must run on the calling thread, and {@code out} must flush each line. */
    public Pipeline(Tool command, TransferOptions options, PrintWriter out) {
        this.command = command;
        this.invocation = Invocation.of(command);
        this.options = options;
        this.out = out;
        command.onStopSignal(signals::receive);
    }

    /** Makes the Check step refuse this side unless it is in cluster mode. */
    public Pipeline requiringClusterMode(Side side) {
        cluster = side;
        return this;
    }

    /** Finds the target's address before the first step. A failure ends with a closing report too. */
    public Endpoint lookUp(Connector connector) throws ToolException {
        try (BlockingConnection server = connector.open(connector.locate())) {
            return server.endpoint();
        } catch (ToolException failure) {
            signals.stopInterrupting();
            throw withReport(failure, new ClosingReport(), invocation);
        }
    }

    /** Restores files into a running deployment. */
    public void restore(RestoreRequest request, Side target) throws ToolException {
        Destination destination = new Destination(target, request.mode(), options, invocation, out);
        run(new FileTransfer(request, destination, out), request.mode());
    }

    /** Restores into the directory of a stopped server. */
    public void restore(OfflineRestore restore) throws ToolException {
        run(new DirectoryTransfer(restore, options.completeness, invocation, signals, out), WriteMode.REPLACE_ALL);
    }

    /** Copies one running deployment into another. */
    public void move(Side source, Side target, LiveOptions live, Summary summary) throws ToolException {
        Destination destination = new Destination(target, live.mode(), options, invocation, out);
        run(new LiveTransfer(source, destination, live, options.dryRun, signals, summary, out), live.mode());
    }

    private void run(Transfer transfer, WriteMode mode) throws ToolException {
        ToolException failure = attempt(transfer);
        String signal = signals.stopInterrupting();
        ClosingReport report = new ClosingReport();
        transfer.finish(failure == null && !options.dryRun, report);
        if (failure == null) {
            command.printReliably(out, options.dryRun ? report.ofDryRun() : report.toString());
            return;
        }
        if (signal != null) {
            failure = ToolException.failed("interrupted by SIG" + signal);
        } else if (report.isTargetTouched() && failure.status() != ToolException.DAMAGED) {
            // The other statuses promise that nothing was changed.
            failure = ToolException.failed(String.valueOf(failure.getMessage()));
        }
        // The partial copy may be the only one left, so the added flag never deletes it without a backup.
        boolean replace = mode == WriteMode.FILL && report.isTargetTouched();
        throw withReport(failure, report, replace ? invocation.with("--replace").without("--no-backup") : invocation);
    }

    private ToolException withReport(ToolException failure, ClosingReport report, Invocation retry) {
        if (failure.status() != ToolException.USAGE) {
            report.command("try again", retry.toString());
        }
        return failure.withMessage(failure.getMessage() + "\n" + report);
    }

    private @Nullable ToolException attempt(Transfer transfer) {
        try {
            step("[1/5] Check", () -> check(transfer));
            if (!options.dryRun) {
                step("[2/5] Keep", transfer::keep);
                step("[3/5] Copy", transfer::copy);
                step("[4/5] Fence", transfer::fence);
                step("[5/5] Verify", transfer::verify);
            }
            signals.requireNone();
            return null;
        } catch (ToolException failure) {
            return failure;
        } catch (OutOfMemoryError full) {
            return ToolException.outOfMemory();
        } catch (Exception unexpected) {
            // An interrupt can surface as any exception. After a bug, too, the operator needs the closing report.
            StringWriter trace = new StringWriter();
            unexpected.printStackTrace(new PrintWriter(trace));
            return ToolException.failed("internal error: " + trace.toString().strip());
        }
    }

    private void step(String title, Findings.Check action) throws ToolException {
        out.println(title);
        signals.requireNone();
        action.run();
    }

    private void check(Transfer transfer) throws ToolException {
        Findings findings = new Findings(out, options.completeness);
        if (invocation.has("--password")) {
            findings.warning("printed commands omit the password; set REDISCLI_AUTH before you run one.");
        }
        if (cluster != null) {
            cluster.nodes().layout(cluster.seed());
        }
        findings.attempt(() -> transfer.check(findings));
        findings.requireNoProblems();
    }
}
