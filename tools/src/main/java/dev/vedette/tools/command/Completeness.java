package dev.vedette.tools.command;

import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Option;

/** The rule that a command which copies data exits with 0 only for a complete result, and the option that waives it. */
public final class Completeness {

    public static final String OPTION = "--allow-incomplete";

    @Option(
            names = OPTION,
            description = "Succeed even if some data cannot be copied, compared or saved. Each such part is named.")
    private boolean waived;

    public boolean isWaived() {
        return waived;
    }

    /** Appends the option to sentences that describe the missing parts. */
    public static String advise(String sentences) {
        return sentences + " To accept an incomplete result, pass " + OPTION + ".";
    }

    /** Refuses to continue without the parts that these sentences describe. With the option, prints them as warnings. */
    public void require(List<String> omissions, PrintWriter out) throws ToolException {
        if (!waived && !omissions.isEmpty()) {
            throw ToolException.refused(advise(String.join("\n", omissions)));
        }
        omissions.forEach(omission -> out.println("Warning: " + omission));
    }
}
