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

    public void source(String state) {
        source = state;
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
        return Stream.concat(Stream.of("Source: " + source, "Target: " + target), commands.stream())
                .collect(Collectors.joining("\n"));
    }
}
