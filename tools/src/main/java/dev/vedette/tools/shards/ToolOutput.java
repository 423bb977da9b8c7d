package dev.vedette.tools.shards;

import java.io.Writer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a command's output into the rows of {@link Resharding}'s plan, {@link ProgressBar}'s percentages, and other lines. */
final class ToolOutput extends Writer {

    private static final Pattern MOVE = Pattern.compile("(\\S+:\\d+) +(\\S+:\\d+) +(\\d+) +(\\d+) +(.*)");
    private static final Pattern BAR = Pattern.compile("\\[[#-]+] +(\\d+)%.*");
    private static final Pattern SKIPPED = Pattern.compile("|FROM +TO .*|Dry run:.*");

    private final Consumer<PlannedTransfer> transfers;
    private final IntConsumer percentages;
    private final Consumer<String> notes;
    private final StringBuilder line = new StringBuilder();

    ToolOutput(Consumer<PlannedTransfer> transfers, IntConsumer percentages, Consumer<String> notes) {
        this.transfers = transfers;
        this.percentages = percentages;
        this.notes = notes;
    }

    @Override
    public void write(char[] characters, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (characters[i] == '\n' || characters[i] == '\r') {
                dispatch(line.toString());
                line.setLength(0);
            } else {
                line.append(characters[i]);
            }
        }
    }

    private void dispatch(String text) {
        Matcher move = MOVE.matcher(text);
        Matcher bar = BAR.matcher(text);
        if (move.matches()) {
            transfers.accept(new PlannedTransfer(
                    move.group(1),
                    move.group(2),
                    Integer.parseInt(move.group(3)),
                    Long.parseLong(move.group(4)),
                    move.group(5)));
        } else if (bar.matches()) {
            percentages.accept(Integer.parseInt(bar.group(1)));
        } else if (!SKIPPED.matcher(text).matches()) {
            notes.accept(text);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
