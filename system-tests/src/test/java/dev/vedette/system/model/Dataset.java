package dev.vedette.system.model;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The keys of all databases, with an implementation of the test's commands that shares no code with the server.
 *
 * @param databases maps each database number to its keys
 */
record Dataset(Map<Integer, Map<String, Value>> databases) {

    private static final long NO_EXPIRY = -1;
    private static final Pattern PADDING = Pattern.compile("[xy]{10,}");

    /** @param text a string, or a list's elements separated by commas */
    record Value(String text, long expiryMillis) {}

    static Dataset empty() {
        Map<Integer, Map<String, Value>> databases = new TreeMap<>();
        Write.DATABASES.forEach(database -> databases.put(database, new TreeMap<>()));
        return new Dataset(databases);
    }

    Map<String, Value> keys(int database) {
        return databases.computeIfAbsent(database, _ -> new TreeMap<>());
    }

    /** Applies a write. A key that expires after one millisecond is removed at once, because the test waits that long. */
    void apply(Write write) {
        for (String command : write.commands()) {
            apply(keys(write.database()), write.database(), command.split(" ", -1));
        }
    }

    private void apply(Map<String, Value> keys, int database, String[] args) {
        String key = args.length > 1 ? args[1] : "";
        Value old = keys.get(key);
        switch (args[0]) {
            case "INCRBY" -> {
                long sum = (old == null ? 0 : Long.parseLong(old.text())) + Long.parseLong(args[2]);
                keys.put(key, changed(old, Long.toString(sum)));
            }
            case "APPEND" -> keys.put(key, changed(old, old == null ? args[2] : old.text() + args[2]));
            case "RPUSH" -> keys.put(key, changed(old, old == null ? args[2] : old.text() + "," + args[2]));
            case "LPOP" ->
                keys.computeIfPresent(key, (_, list) -> {
                    int comma = list.text().indexOf(',');
                    return comma < 0 ? null : changed(list, list.text().substring(comma + 1));
                });
            case "DEL", "PEXPIRE", "SET" -> keys.remove(key);
            case "PEXPIREAT" ->
                keys.computeIfPresent(key, (_, value) -> new Value(value.text(), Long.parseLong(args[2])));
            case "MOVE" -> {
                if (old != null && keys(Integer.parseInt(args[2])).putIfAbsent(key, old) == null) {
                    keys.remove(key);
                }
            }
            case "SWAPDB" -> {
                int other = Integer.parseInt(args[2]);
                databases.put(database, keys(other));
                databases.put(other, keys);
            }
            case "FLUSHDB" -> keys.clear();
            case "FLUSHALL" -> databases.values().forEach(Map::clear);
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    private static Value changed(@Nullable Value old, String text) {
        return new Value(text, old == null ? NO_EXPIRY : old.expiryMillis());
    }

    /** Replaces the padding of large values with its length. */
    static String abbreviate(String text) {
        return PADDING.matcher(text).replaceAll(run -> "<" + run.group().length() + " bytes>");
    }

    @Override
    public String toString() {
        return abbreviate(databases.toString()).replace("Value[text=", "[").replace(", expiryMillis=" + NO_EXPIRY, "");
    }
}
