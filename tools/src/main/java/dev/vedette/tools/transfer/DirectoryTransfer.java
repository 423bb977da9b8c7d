package dev.vedette.tools.transfer;

import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.offline.OfflineRestore;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.tools.transfer.report.Invocation;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Restores into the directory of a stopped server: stages the new RDB file, verifies it and swaps it in. */
final class DirectoryTransfer implements Transfer {

    private final OfflineRestore restore;
    private final Completeness completeness;
    private final Invocation invocation;
    private final StopSignals signals;
    private final PrintWriter out;
    private boolean swapStarted;
    private @Nullable Path previous;

    DirectoryTransfer(
            OfflineRestore restore,
            Completeness completeness,
            Invocation invocation,
            StopSignals signals,
            PrintWriter out) {
        this.restore = restore;
        this.completeness = completeness;
        this.invocation = invocation;
        this.signals = signals;
        this.out = out;
    }

    @Override
    public void check(Findings findings) {
        findings.attempt(restore::checkDirectory);
        restore.checkConfiguration(findings);
        findings.attempt(restore::checkSource);
    }

    @Override
    public void keep() {
        out.println("The data files stay in place until the new file is verified.");
    }

    @Override
    public void copy() throws ToolException {
        restore.stage();
    }

    @Override
    public void fence() {
        out.println("A file needs no fence.");
    }

    @Override
    public void verify() throws ToolException {
        restore.verifyStaged(completeness);
        // An interrupt would fail the fsyncs of both the swap and its rollback.
        signals.commit();
        swapStarted = true;
        previous = restore.install();
    }

    @Override
    public void finish(boolean succeeded, ClosingReport report) {
        restore.close();
        if (succeeded) {
            report.target("has the restored data.");
        } else if (swapStarted) {
            report.target("has its previous files, unless the error above names another place for them.");
        }
        if (previous != null) {
            report.command(
                    Destination.PUT_BACK,
                    invocation
                            .withParameter(previous)
                            .without("--until")
                            .without("--include-undated")
                            .toString());
        }
    }
}
