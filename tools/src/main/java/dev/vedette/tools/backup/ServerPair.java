package dev.vedette.tools.backup;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.ComparedServer.Pending;
import dev.vedette.tools.host.KeyState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Compares given keys on two servers while clients write to them. A key is equal as soon as the target matches a state that the
 * source had at about the same time. The others are read again for several rounds. Hot keys are then compared at an
 * exact offset if the copy can be held, or else sampled.
 */
final class ServerPair {

    /** A key that alternates between two values can mismatch by chance, but hardly this often in a row. */
    private static final int ROUNDS = 12;

    /** The sampling of hot keys ends when none has matched for this long. */
    private static final long SAMPLING_NANOS = TimeUnit.SECONDS.toNanos(3);

    // The consecutive samples that may match each other. More allow for more lag, but also hide a counter's small
    // error.
    private static final int REPLICA_WINDOW_SAMPLES = 4;
    private static final int LAGGING_WINDOW_SAMPLES = 128;

    private static final long POLL_MILLIS = 5;

    final ComparedServer source;
    final ComparedServer target;
    private final Connector connector;
    private final DataComparison.Conditions conditions;
    private final int timeoutSeconds;
    private final boolean replicates;
    private final long toleranceMillis;

    /** Waits until a target that replicates from the source has caught up. */
    ServerPair(ComparedServer source, ComparedServer target, Connector connector, DataComparison.Conditions conditions)
            throws ToolException {
        this.source = source;
        this.target = target;
        this.connector = connector;
        this.conditions = conditions;
        this.timeoutSeconds = connector.access().timeoutSeconds();
        InfoFields copy = target.info("replication");
        replicates = copy.text("master_link_status").equals("up")
                && copy.text("master_replid").equals(source.info("replication").text("master_replid"));
        toleranceMillis =
                replicates && source.hasExactExpiries() && target.hasExactExpiries() ? 0 : KeyState.CLOCK_SKEW_MILLIS;
        catchUp();
    }

    /**
     * Returns the keys that differ at a first reading, which replication lag can cause.
     *
     * @param expiring false if neither server has a key with a TTL in the database
     */
    List<String> suspects(int database, List<String> keys, boolean expiring) throws ToolException {
        List<String> suspects = new ArrayList<>();
        for (KeyBatch batch : KeyBatch.split(database, keys, List.of(source))) {
            Pending<List<KeyState>> fromSource = batch.request(source, expiring, 0);
            Pending<List<KeyState>> fromTarget = batch.request(target, expiring, 0);
            List<KeyState> originals = fromSource.collect();
            List<KeyState> copies = fromTarget.collect();
            for (int i = 0; i < originals.size(); i++) {
                if (!matches(originals.get(i), copies.get(i))) {
                    suspects.add(batch.keys().get(i));
                }
            }
        }
        return suspects;
    }

    /** Reports the suspects that still differ after the target has had time to catch up. */
    void confirm(int database, List<String> suspects, Differences found) throws ToolException {
        Map<String, Suspect> open = new LinkedHashMap<>();
        suspects.forEach(key -> open.put(key, new Suspect()));
        OffsetComparison.Streams streams = conditions.streams();
        boolean certain = false;
        for (int round = 0; round < ROUNDS && !open.isEmpty() && !certain; round++) {
            if (round > 0 && !replicates) {
                conditions.lag().await();
            }
            long offset = offset(source);
            for (KeyBatch batch : batches(database, List.copyOf(open.keySet()))) {
                if (batch.large() && streams != null && !conditions.fenced()) {
                    // Reading a busy value in pages again would be slow, and would not match either.
                    open.remove(batch.keys().getFirst());
                    compareAtOffset(streams, database, batch.keys().getFirst(), found);
                } else {
                    reread(batch, open);
                }
            }
            // Both servers were read at the same offset.
            certain = replicates && offset(source) == offset;
        }
        List<String> hot = new ArrayList<>();
        for (Map.Entry<String, Suspect> entry : open.entrySet()) {
            Suspect suspect = entry.getValue();
            // A copy that never changed is not following the key.
            boolean bothChange = !certain && suspect.roundsWithWrites > 0 && suspect.copyChanged;
            if (bothChange && streams != null) {
                compareAtOffset(streams, database, entry.getKey(), found);
            } else if (bothChange && suspect.roundsWithWrites > ROUNDS / 2) {
                hot.add(entry.getKey());
            } else if (bothChange && !replicates) {
                found.addUncompared(entry.getKey(), database);
            } else {
                found.addKey(entry.getKey(), database, suspect.original, suspect.copy, target);
            }
        }
        sample(database, hot).forEach(key -> found.addUncompared(key, database));
    }

    private void compareAtOffset(OffsetComparison.Streams streams, int database, String key, Differences found)
            throws ToolException {
        if (!OffsetComparison.compare(this, streams, database, key, found)) {
            found.addUncompared(key, database);
        }
    }

    private void reread(KeyBatch batch, Map<String, Suspect> open) throws ToolException {
        Suspect first = Objects.requireNonNull(open.get(batch.keys().getFirst()));
        long startMillis = System.currentTimeMillis();
        long horizon = PagedDigest.horizon(first.readingMillis);
        List<KeyState> before = batch.request(source, true, horizon).collect();
        catchUp();
        List<KeyState> copies = batch.request(target, true, horizon).collect();
        first.readingMillis = System.currentTimeMillis() - startMillis;
        List<KeyState> after = batch.request(source, true, horizon).collect();
        for (int i = 0; i < copies.size(); i++) {
            String key = batch.keys().get(i);
            if (matches(before.get(i), copies.get(i)) || matches(after.get(i), copies.get(i))) {
                open.remove(key);
            } else {
                Objects.requireNonNull(open.get(key)).observe(before.get(i), copies.get(i), after.get(i));
            }
        }
    }

    /** Reads both servers in rapid succession, and returns the keys for which they never had a state in common. */
    private Set<String> sample(int database, List<String> hot) throws ToolException {
        Set<String> open = new LinkedHashSet<>(hot);
        long deadline = System.nanoTime() + SAMPLING_NANOS;
        while (!open.isEmpty() && System.nanoTime() - deadline < 0) {
            for (KeyBatch batch : batches(database, List.copyOf(open))) {
                if (open.removeAll(matchWithinWindow(batch, deadline))) {
                    deadline = System.nanoTime() + SAMPLING_NANOS;
                }
            }
        }
        return open;
    }

    private Set<String> matchWithinWindow(KeyBatch batch, long deadline) throws ToolException {
        int window = replicates ? REPLICA_WINDOW_SAMPLES : LAGGING_WINDOW_SAMPLES;
        List<List<KeyState>> history = new ArrayList<>();
        Set<String> matched = new HashSet<>();
        catchUp();
        while (history.size() < window && matched.size() < batch.keys().size() && System.nanoTime() - deadline < 0) {
            Pending<List<KeyState>> fromSource = batch.request(source, true, 0);
            Pending<List<KeyState>> fromTarget = batch.request(target, true, 0);
            history.add(fromSource.collect());
            List<KeyState> copies = fromTarget.collect();
            for (List<KeyState> originals : history) {
                for (int i = 0; i < copies.size(); i++) {
                    if (matches(originals.get(i), copies.get(i))) {
                        matched.add(batch.keys().get(i));
                    }
                }
            }
        }
        return matched;
    }

    private boolean matches(KeyState original, KeyState copy) {
        return original.matchesOrExpired(copy, toleranceMillis);
    }

    private List<KeyBatch> batches(int database, List<String> keys) throws ToolException {
        return KeyBatch.split(database, keys, List.of(source, target));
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
        long readingMillis;
        int roundsWithWrites;
        boolean copyChanged;
        private boolean observed;

        void observe(KeyState before, KeyState newCopy, KeyState after) {
            if (!before.matches(after, toleranceMillis) || (observed && !original.matches(before, toleranceMillis))) {
                roundsWithWrites++;
            }
            copyChanged |= observed && !copy.matches(newCopy, toleranceMillis);
            original = after;
            copy = newCopy;
            observed = true;
        }
    }
}
