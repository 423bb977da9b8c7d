package dev.vedette.tools.transfer.report;

import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.ToolException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the results of the Check step, so that one run reports all of them. */
public final class Findings {

    /** A check that throws if it finds a problem. */
    @FunctionalInterface
    public interface Check {
        void run() throws ToolException;
    }

    private final List<ToolException> problems = new ArrayList<>();
    private final Set<String> warnings = new HashSet<>();
    private final PrintWriter out;
    private final Completeness completeness;

    /** Creates findings that accept no omission. */
    public Findings(PrintWriter out) {
        this(out, new Completeness());
    }

    public Findings(PrintWriter out, Completeness completeness) {
        this.out = out;
        this.completeness = completeness;
    }

    /** Records a reason not to start. The text names the node, the cause and the remedy. */
    public void problem(String text) {
        problems.add(ToolException.refused(text));
    }

    /** Records a sentence about data that would not be copied, compared or saved. It is a problem unless that is waived. */
    public void omission(String sentence) {
        if (completeness.isWaived()) {
            warning(sentence);
        } else {
            problem(Completeness.advise(sentence));
        }
    }

    /** Prints a warning, unless it has been printed before. */
    public void warning(String text) {
        if (warnings.add(text)) {
            out.println("Warning: " + text);
        }
    }

    /** Runs a check and records its failure as a problem. Returns false if it threw. */
    public boolean attempt(Check check) {
        try {
            check.run();
            return true;
        } catch (ToolException failure) {
            problems.add(failure);
            return false;
        }
    }

    /** Throws all problems as one failure, with the exit status of the first. */
    public void requireNoProblems() throws ToolException {
        List<String> texts = problems.stream()
                .map(problem -> String.valueOf(problem.getMessage()))
                .distinct()
                .toList();
        if (texts.size() > 1) {
            throw problems.getFirst().withMessage(texts.size() + " problems:\n- " + String.join("\n- ", texts));
        }
        if (!texts.isEmpty()) {
            throw problems.getFirst();
        }
    }
}
