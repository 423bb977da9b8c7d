package dev.vedette.tools.command;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;

/** Shows progress: on a terminal as one line that is redrawn, and otherwise as one line per tenth. */
public final class ProgressBar {

    private static final int WIDTH = 30;

    private final PrintWriter out;
    private final boolean terminal;
    private int shownTenths = -1;
    private int shownLength;

    public ProgressBar(PrintWriter out) {
        this(out, isTerminal());
    }

    public ProgressBar(PrintWriter out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    private static boolean isTerminal() {
        return Optional.ofNullable(System.console())
                .filter(java.io.Console::isTerminal)
                .isPresent();
    }

    public void show(long done, long total, String detail) {
        int percent = total <= 0 ? 100 : Math.clamp(100 * done / total, 0, 100);
        int filled = percent * WIDTH / 100;
        String line = String.format(
                Locale.ROOT, "[%s%s] %3d%%  %s", "#".repeat(filled), "-".repeat(WIDTH - filled), percent, detail);
        if (terminal) {
            EscapingWriter.unescaped(out).print('\r');
            out.print(line + " ".repeat(Math.max(0, shownLength - line.length())));
            shownLength = line.length();
        } else if (percent / 10 > shownTenths) {
            shownTenths = percent / 10;
            out.println(line);
        }
        out.flush();
    }

    /** Ends the redrawn line, so that other output can follow. */
    public void end() {
        if (shownLength > 0) {
            out.println();
            shownLength = 0;
        }
    }
}
