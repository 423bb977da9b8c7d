package dev.vedette.tools.compare;

import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import java.io.PrintWriter;
import java.util.function.ObjIntConsumer;

/** Counts the findings of a comparison, and prints the first ones. Function libraries count like keys. */
public final class Differences {

    private static final int NAMED_MAX = 1000;
    private static final int UNCOMPARED_NAMED_MAX = 10;

    private final PrintWriter out;
    private final ObjIntConsumer<String> unequalKeys;
    private final ObjIntConsumer<String> uncomparedKeys;
    private long keys;
    private long missing;
    private long extra;
    private long different;
    private long uncompared;
    private boolean lacksLibrary;

    public Differences(PrintWriter out) {
        this(out, (_, _) -> {}, (_, _) -> {});
    }

    /** Also passes each key that differs, and each that was not compared, with its database. */
    public Differences(PrintWriter out, ObjIntConsumer<String> unequalKeys, ObjIntConsumer<String> uncomparedKeys) {
        this.uncomparedKeys = uncomparedKeys;
        this.unequalKeys = unequalKeys;
        this.out = out;
    }

    /** Returns the number of keys that were read from the source. */
    public long keys() {
        return keys;
    }

    /** Returns the number of missing, extra and different keys. */
    public long total() {
        return missing + extra + different;
    }

    public long missing() {
        return missing;
    }

    public boolean lacksLibrary() {
        return lacksLibrary;
    }

    /** Returns the number of keys that were written too often to be compared. */
    public long uncompared() {
        return uncompared;
    }

    /** Returns 0 only if every key was compared and is equal. */
    public int exitStatus() {
        if (total() > 0) {
            return ToolException.DAMAGED;
        }
        return uncompared > 0 ? ToolException.FAILED : 0;
    }

    public void countKeys(long count) {
        keys += count;
    }

    void addKey(String key, int database, KeyState original, KeyState copy, String target) {
        unequalKeys.accept(key, database);
        add(describe(key, database), original.exists(), copy.exists(), original.describeDifference(copy), target);
    }

    void addKeyCount(int database, long expected, long actual) {
        missing += Math.max(0, expected - actual);
        extra += Math.max(0, actual - expected);
        StatusLine.println(
                out, "database " + database + " has " + actual + " instead of " + expected + " keys on the target");
    }

    void addLibrary(String name, boolean onSource, boolean onTarget, String target) {
        lacksLibrary |= !onTarget;
        add("function library " + Quoting.quote(name), onSource, onTarget, "has other code", target);
    }

    void addUncompared(String key, int database) {
        uncomparedKeys.accept(key, database);
        if (++uncompared <= UNCOMPARED_NAMED_MAX) {
            StatusLine.println(out, describe(key, database) + " changes too often to be compared");
        }
    }

    private static String describe(String key, int database) {
        return "key " + Quoting.quote(key) + " in database " + database;
    }

    private void add(String subject, boolean onSource, boolean onTarget, String difference, String target) {
        String finding = difference;
        if (!onTarget) {
            missing++;
            finding = "is missing";
        } else if (!onSource) {
            extra++;
            finding = "exists only";
        } else {
            different++;
        }
        if (total() <= NAMED_MAX) {
            StatusLine.println(out, subject + " " + finding + " on " + target);
        }
    }

    /** Returns the last line of {@code vedette check}. */
    public String verdict(String subject) {
        String word = switch (exitStatus()) {
            case 0 -> "OK";
            case ToolException.DAMAGED -> "DIFFERENT";
            default -> "NOT COMPARED";
        };
        return word + ": " + subject + ": " + this;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder().append(keys).append(keys == 1 ? " key" : " keys");
        if (total() > 0) {
            text.append(", " + missing + " missing, " + extra + " extra, " + different + " different");
            text.append(total() > NAMED_MAX ? " (the first " + NAMED_MAX + " are listed)" : "");
        }
        if (uncompared > 0) {
            text.append("; " + uncompared + " changed too often to be compared, so stop their writers and try again");
        }
        return exitStatus() == 0 ? text + ", no difference" : text.toString();
    }
}
