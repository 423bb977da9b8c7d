package dev.vedette.tools.transfer.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last lines of a transfer: the state of each side, and the commands to run next. */
public final class ClosingReport {

    private final List<String> commands = new ArrayList<>();
    private String source = "unchanged.";
    private String target = "unchanged.";
    private boolean targetTouched;
    private List<String> evictions = List.of();

    public void source(String state) {
        source = state;
    }

    /** Records sentences about keys that the source has evicted, or may have. */
    public void sourceEvictions(List<String> sentences) {
        evictions = sentences;
    }

    /** Returns the last line of a successful dry run. */
    public String ofDryRun() {
        return evictions.isEmpty() ? "Dry run: nothing was changed." : "Dry run: nothing was written." + warnings();
    }

    private String warnings() {
        return evictions.stream().map(sentence -> " Warning: " + sentence).collect(Collectors.joining());
    }

    /** Describes a target that has received writes. */
    public void target(String state) {
        target = state;
        targetTouched = true;
    }

    public boolean isTargetTouched() {
        return targetTouched;
    }

    /** Adds the line "To PURPOSE, run: COMMAND". */
    public void command(String purpose, String command) {
        commands.add(line(purpose, command));
    }

    public static String line(String purpose, String command) {
        return "To " + purpose + ", run: " + command;
    }

    @Override
    public String toString() {
        // A source that has lost keys is not unchanged.
        String state =
                evictions.isEmpty() ? source : source.replaceFirst("^(unchanged|has its data)", "not written to");
        return Stream.concat(Stream.of("Source: " + state + warnings(), "Target: " + target), commands.stream())
                .collect(Collectors.joining("\n"));
    }
}
