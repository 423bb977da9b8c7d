package dev.vedette.tools.backup;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.host.KeyState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Compares given keys on two servers while clients write to them. A key is equal as soon as the target matches the source's
 * state from just before or just after. The others are read again for several rounds.
 */
final class ServerPair {

    /**
     * A key that never matched, with its last states.
     *
     * @param changing true if concurrent writes can explain the mismatch
     */
    record Mismatch(String key, KeyState source, KeyState target, boolean changing) {}

    static final int BATCH_KEYS = 500;

    /** A key that alternates between two values can mismatch by chance, but hardly this often in a row. */
    private static final int ROUNDS = 12;

    /** The pause between rounds if the target's lag is unknown. */
    private static final long ROUND_MILLIS = 200;

    private static final long POLL_MILLIS = 5;

    /** Allows for clock skew, and for copies that were made with relative TTLs. */
    private static final long EXPIRY_TOLERANCE_MILLIS = 1000;

    final ComparedServer source;
    final ComparedServer target;
    private final Connector connector;
    private final int timeoutSeconds;
    private final boolean replicates;
    private final long toleranceMillis;

    /** Waits until a target that replicates from the source has caught up. */
    ServerPair(ComparedServer source, ComparedServer target, Connector connector) throws ToolException {
        this.source = source;
        this.target = target;
        this.connector = connector;
        this.timeoutSeconds = connector.access().timeoutSeconds();
        InfoFields copy = target.info("replication");
        replicates = copy.text("master_link_status").equals("up")
                && copy.text("master_replid").equals(source.info("replication").text("master_replid"));
        toleranceMillis =
                replicates && source.hasExactExpiries() && target.hasExactExpiries() ? 0 : EXPIRY_TOLERANCE_MILLIS;
        catchUp();
    }

    /** Returns the keys that differ at a first reading, which replication lag can cause. */
    List<String> suspects(int database, List<String> keys) throws ToolException {
        Map<String, Long> sizes = new HashMap<>();
        measure(database, keys, sizes);
        Function<String, KeyState> original = read(source, database, keys, sizes);
        Function<String, KeyState> copy = read(target, database, keys, sizes);
        return keys.stream()
                .filter(key -> !matches(original.apply(key), copy.apply(key)))
                .toList();
    }

    /** Returns the suspects that still differ after the target has had time to catch up. */
    List<Mismatch> confirm(int database, List<String> suspects) throws ToolException {
        Map<String, Long> sizes = new HashMap<>();
        for (List<String> batch : batches(suspects)) {
            measure(database, batch, sizes);
        }
        Map<String, Suspect> open = new LinkedHashMap<>();
        suspects.forEach(key -> open.put(key, new Suspect()));
        for (int round = 0; round < ROUNDS && !open.isEmpty(); round++) {
            long offset = offset(source);
            for (List<String> batch : batches(List.copyOf(open.keySet()))) {
                reread(database, batch, sizes, open);
            }
            if (!replicates) {
                connector.pause(ROUND_MILLIS);
            } else if (offset(source) == offset) {
                // Both servers were read at the same offset, so every mismatch is certain.
                return mismatches(open, false);
            }
        }
        return mismatches(open, true);
    }

    private void reread(int database, List<String> keys, Map<String, Long> sizes, Map<String, Suspect> open)
            throws ToolException {
        Function<String, KeyState> before = read(source, database, keys, sizes);
        catchUp();
        Function<String, KeyState> copy = read(target, database, keys, sizes);
        Function<String, KeyState> after = read(source, database, keys, sizes);
        for (String key : keys) {
            if (matches(before.apply(key), copy.apply(key)) || matches(after.apply(key), copy.apply(key))) {
                open.remove(key);
            } else {
                Suspect suspect = Objects.requireNonNull(open.get(key));
                suspect.observe(before.apply(key), copy.apply(key));
                suspect.observe(after.apply(key), copy.apply(key));
            }
        }
    }

    private List<Mismatch> mismatches(Map<String, Suspect> open, boolean duringWrites) {
        List<Mismatch> found = new ArrayList<>();
        // A replica that has caught up and still never changed is not following the key.
        open.forEach((key, suspect) -> found.add(new Mismatch(
                key,
                suspect.original,
                suspect.copy,
                duringWrites && suspect.originalChanged && (suspect.copyChanged || !replicates))));
        return found;
    }

    private boolean matches(KeyState original, KeyState copy) {
        if (original.exists() == copy.exists()) {
            return original.matches(copy, toleranceMillis);
        }
        long expireAtMillis = Math.max(original.expireAtMillis(), copy.expireAtMillis());
        return expireAtMillis >= 0 && expireAtMillis < System.currentTimeMillis() + EXPIRY_TOLERANCE_MILLIS;
    }

    private static List<List<String>> batches(List<String> keys) {
        return keys.stream().gather(Gatherers.windowFixed(BATCH_KEYS)).toList();
    }

    private void measure(int database, List<String> keys, Map<String, Long> sizes) throws ToolException {
        for (ComparedServer server : List.of(source, target)) {
            if (server.select(database)) {
                server.measure(keys, sizes);
            }
        }
    }

    private static Function<String, KeyState> read(
            ComparedServer server, int database, List<String> keys, Map<String, Long> sizes) throws ToolException {
        Map<String, KeyState> states = HashMap.newHashMap(keys.size());
        if (server.select(database)) {
            server.read(keys, sizes, states);
        }
        return key -> states.getOrDefault(key, KeyState.MISSING);
    }

    /** Waits until a replica has applied all that its master has written so far. */
    void catchUp() throws ToolException {
        if (!replicates) {
            return;
        }
        long wanted = offset(source);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        while (offset(target) < wanted) {
            if (System.nanoTime() - deadline > 0) {
                throw ToolException.failed(target.address() + " did not catch up with " + source.address() + " within "
                        + timeoutSeconds + " s");
            }
            connector.pause(POLL_MILLIS);
        }
    }

    private static long offset(ComparedServer server) throws ToolException {
        InfoFields info = server.info("replication");
        return info.number("slave_repl_offset", info.number("master_repl_offset", 0));
    }

    /** The latest states of a key that has not matched yet. */
    private final class Suspect {
        KeyState original = KeyState.MISSING;
        KeyState copy = KeyState.MISSING;
        boolean originalChanged;
        boolean copyChanged;
        private boolean observed;

        void observe(KeyState newOriginal, KeyState newCopy) {
            originalChanged |= observed && !original.matches(newOriginal, toleranceMillis);
            copyChanged |= observed && !copy.matches(newCopy, toleranceMillis);
            original = newOriginal;
            copy = newCopy;
            observed = true;
        }
    }
}
