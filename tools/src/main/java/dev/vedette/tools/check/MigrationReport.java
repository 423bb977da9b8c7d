package dev.vedette.tools.check;

import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.SourceFindings;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Set;

/** Prints the findings of {@code vedette check --source} and derives the exit status. */
final class MigrationReport implements SourceFindings {

    private final PrintWriter out;
    private int problems;
    private final Set<String> unchecked = new HashSet<>();

    MigrationReport(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void problem(String text) {
        problems++;
        print("PROBLEM", text);
    }

    @Override
    public void note(String text) {
        print("NOTE", text);
    }

    /** Reports a part of the source that could not be inspected. */
    void unchecked(String part, String reason) {
        unchecked.add(part);
        print("NOT CHECKED", part + ": " + reason);
    }

    /** Excludes unchecked parts from the verdict, because the migration does not copy them. */
    void waive(String... parts) {
        unchecked.removeAll(Set.of(parts));
    }

    /** The text includes names from the source, so control characters are replaced. */
    @Override
    public void print(String label, String text) {
        StatusLine.println(out, label + ": " + text.replaceAll("\\p{Cntrl}", "?"));
    }

    /** Prints the verdict and returns the exit status. */
    int finish(String address) {
        if (problems > 0) {
            print("NOT READY", address + " has " + problems + (problems == 1 ? " problem" : " problems"));
            return ToolException.DAMAGED;
        }
        if (!unchecked.isEmpty()) {
            print("INCOMPLETE", "no problem found, but parts of " + address + " could not be checked");
            return ToolException.FAILED;
        }
        print("OK", address + " can be migrated to Vedette");
        return 0;
    }
}
