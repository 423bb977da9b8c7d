package dev.vedette.tools.command;

import dev.vedette.syntax.TerminalText;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prints rows with aligned columns. */
public final class Table {

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(List.of(headings));
    }

    /** Adds a row, which may have fewer cells than there are headings. */
    public void add(Object... cells) {
        rows.add(Stream.of(cells)
                .map(String::valueOf)
                .map(TerminalText::escapeLine)
                .toList());
    }

    public void print(PrintWriter out) {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    /** Formats slots for a cell, abbreviating a long list. */
    public static String slots(SlotSet slots) {
        int shown = 4;
        return slots.ranges().size() <= shown
                ? slots.toString()
                : new SlotSet(slots.ranges().subList(0, shown)) + " ...";
    }

    /** Returns, for example, "1 shard" or "3 shards". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
