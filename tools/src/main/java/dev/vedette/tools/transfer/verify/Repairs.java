package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Differences;
import dev.vedette.tools.transfer.copy.Key;
import dev.vedette.tools.transfer.report.Findings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Copies the keys again that consecutive comparisons find different, and decides when a difference persists. One thread at a time. */
final class Repairs {

    /** A key that differs in this many comparisons in a row has been copied again twice. */
    private static final int DIFFERENCES_MAX = 3;

    private static final int TRACKED_MAX = 10_000;
    private static final int NAMED_MAX = 10;

    private final Consumer<Key> repair;
    private final PrintWriter out;

    /** The keys that the last two comparisons have not found equal, with the number of consecutive differences. */
    private Map<Key, Integer> previous = Map.of();

    private Map<Key, Integer> current = new LinkedHashMap<>();
    private boolean tracksAll;
    private long repaired;
    private StringWriter listing = new StringWriter();

    Repairs(Consumer<Key> repair, PrintWriter out) {
        this.repair = repair;
        this.out = out;
    }

    /** Returns the record for the next comparison. {@code uncompared} receives the keys that change too often. */
    Differences next(Consumer<Key> uncompared) {
        previous = current;
        current = new LinkedHashMap<>();
        tracksAll = true;
        repaired = 0;
        listing = new StringWriter();
        return new Differences(
                new PrintWriter(listing),
                (name, database) -> {
                    Key key = new Key(database, name);
                    track(key, previous.getOrDefault(key, 0) + 1);
                    repaired++;
                    repair.accept(key);
                },
                (name, database) -> {
                    track(new Key(database, name), 0);
                    uncompared.accept(new Key(database, name));
                });
    }

    private void track(Key key, int differences) {
        if (differences > 1 || current.size() < TRACKED_MAX) {
            current.put(key, differences);
        } else {
            tracksAll = false;
        }
    }

    /**
     * Ends a comparison, and returns true if it has found no difference. Otherwise waits for the repairs and prints them. Throws if
     * a difference persists, or is not that of a key.
     */
    boolean conclude(Differences found, Findings.Check awaitRepairs) throws ToolException {
        if (found.total() == 0) {
            return true;
        } else if (repaired == 0 || current.containsValue(DIFFERENCES_MAX)) {
            throw failure(found);
        }
        awaitRepairs.run();
        // The difference may be a client's write to the target, which the repair has overwritten.
        listing.toString().lines().limit(NAMED_MAX).forEach(line -> out.println("Copied again: " + line));
        out.println("Repaired " + Table.count(repaired, "key") + ". Comparing again.");
        return false;
    }

    /** Prints the last comparison's findings, and returns the failure that names the keys. */
    ToolException failure(Differences found) {
        printListing();
        String remedy = current.isEmpty()
                ? ""
                : ". Copying again did not help. Stop the clients that write to the target, or pass --exclude for "
                        + names(current.keySet());
        return ToolException.damaged("the target differs from the source as listed above: " + found + remedy);
    }

    /** Returns whether the last comparison has found a key that differs. */
    boolean hasRepaired() {
        return repaired > 0;
    }

    void printListing() {
        listing.toString().lines().forEach(out::println);
    }

    /** Returns some of the keys that the last comparison has not found equal. */
    Collection<Key> keys() {
        return current.keySet();
    }

    /** Returns the names of all those keys, or null if there are too many. */
    @Nullable
    List<String> allNames() {
        return tracksAll ? current.keySet().stream().map(Key::name).distinct().toList() : null;
    }

    /** Lists the first keys for a message. */
    static String names(Collection<Key> keys) {
        return keys.stream().limit(NAMED_MAX).map(Key::toString).collect(Collectors.joining(", "))
                + (keys.size() > NAMED_MAX ? " and others" : "");
    }
}
