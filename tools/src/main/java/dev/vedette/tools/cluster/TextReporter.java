package dev.vedette.tools.cluster;

import dev.vedette.tools.command.ProgressBar;
import dev.vedette.tools.command.Table;
import java.io.PrintWriter;
import java.util.List;

/** Prints a plan as a table, and progress as a bar. */
final class TextReporter implements Reporter {

    private final PrintWriter out;
    private final ProgressBar bar;

    TextReporter(PrintWriter out) {
        this.out = out;
        this.bar = new ProgressBar(out);
    }

    @Override
    public void plan(List<PlannedTransfer> transfers) {
        Table table = new Table("FROM", "TO", "SLOTS", "KEYS", "RANGES");
        transfers.forEach(row -> table.add(row.source(), row.target(), row.slots(), row.keys(), row.ranges()));
        table.print(out);
    }

    @Override
    public void dryRunEnded() {
        out.println("Dry run: nothing was changed.");
    }

    @Override
    public void progress(long done, long total, String unit) {
        bar.show(done, total, done + "/" + total + " " + unit);
    }

    @Override
    public void progressEnded() {
        bar.end();
    }
}
