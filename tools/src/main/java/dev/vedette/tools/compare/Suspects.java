package dev.vedette.tools.compare;

import dev.vedette.tools.command.ToolException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Separates real differences from those that lag or expiry causes. A key that differs is read again for several rounds, each
 * after the copy has caught up. A key that keeps changing on both sides is then sampled, or reported as not compared.
 */
final class Suspects {

    /** The states of one key on both sides. */
    private record Pair(String key, KeyState original, KeyState copy) {}

    private static final int KEYS_MAX = 20_000;
    private static final long SLOW_MILLIS = 1000;

    /** A key that alternates between two values can mismatch by chance, but hardly this often in a row. */
    private static final int ROUNDS = 12;

    /** The sampling of a batch ends when none of its keys has matched for this long. */
    private static final long SAMPLING_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final KeySource source;
    private final KeySource target;
    private final Scope scope;
    private final Traffic traffic;
    private final Differences found;
    private final long toleranceMillis;
    private final Map<String, Suspect> open = new LinkedHashMap<>();
    private int database;

    /** The duration of the slowest batch since the last {@link #settle}. */
    private long readingMillis;

    Suspects(KeySource source, KeySource target, Scope scope, Traffic traffic, Differences found) {
        this.source = source;
        this.target = target;
        this.scope = scope;
        this.traffic = traffic;
        this.found = found;
        boolean exact = traffic.isReplicated() || traffic.equals(Traffic.NONE);
        toleranceMillis =
                exact && source.hasExactExpiries() && target.hasExactExpiries() ? 0 : KeyState.CLOCK_SKEW_MILLIS;
    }

    static List<List<String>> batches(Collection<String> keys) {
        return keys.stream().gather(Gatherers.windowFixed(KeySource.BATCH_KEYS)).toList();
    }

    /** Adds the keys of the source's batch that differ. Returns the number of the others that exist on the target. */
    long screen(KeySource.Batch batch) throws ToolException {
        List<String> unequal = new ArrayList<>();
        long equal = 0;
        for (Pair pair : readBoth(batch)) {
            if (!matches(pair.original(), pair.copy())) {
                unequal.add(pair.key());
            } else if (pair.copy().exists()) {
                equal++;
            }
        }
        add(batch.database(), unequal);
        return equal;
    }

    void add(int keysDatabase, List<String> keys) throws ToolException {
        if (keysDatabase != database || open.size() >= KEYS_MAX) {
            settle();
        }
        database = keysDatabase;
        keys.forEach(key -> open.put(key, new Suspect()));
    }

    /** Reports the keys that still differ, and forgets all keys. */
    void settle() throws ToolException {
        boolean idle = false;
        for (int round = 0; round <= ROUNDS && !idle && !open.isEmpty(); round++) {
            // The second reading has a horizon that suits the duration of the first.
            idle = traffic.awaitCopy() && round >= 2;
            open.keySet().removeIf(traffic::defers);
            if (!idle && round < ROUNDS) {
                reread();
            }
        }
        List<String> busy = new ArrayList<>();
        for (Map.Entry<String, Suspect> entry : open.entrySet()) {
            String key = entry.getKey();
            Suspect suspect = entry.getValue();
            // A copy that never changed is not following the key.
            boolean bothChange = !idle && suspect.sourceChanges > 0 && suspect.copyChanged;
            if (bothChange && suspect.sourceChanges >= ROUNDS / 2) {
                busy.add(key);
            } else if (bothChange && !traffic.isReplicated()) {
                found.addUncompared(key, database);
            } else {
                Pair last = Objects.requireNonNull(suspect.last);
                found.addKey(key, database, last.original(), last.copy(), target.locationOf(key));
            }
        }
        for (List<String> keys : batches(busy)) {
            sample(keys).forEach(key -> found.addUncompared(key, database));
        }
        open.clear();
        readingMillis = 0;
    }

    private void reread() throws ToolException {
        for (List<String> keys : batches(open.keySet())) {
            for (Pair pair : readBoth(source.batch(database, keys, KeyState.horizon(readingMillis)))) {
                if (matches(pair.original(), pair.copy())) {
                    open.remove(pair.key());
                    continue;
                }
                Suspect suspect = Objects.requireNonNull(open.get(pair.key()));
                suspect.observe(pair);
                // A large value that changes during each reading would not match later either.
                if (readingMillis > SLOW_MILLIS && suspect.sourceChanges > 1 && traffic.sampleWindow() == 0) {
                    open.remove(pair.key());
                    found.addUncompared(pair.key(), database);
                }
            }
        }
    }

    /** Reads both sides in rapid succession, and returns the keys whose copy never had a recent state of the original. */
    private Set<String> sample(List<String> keys) throws ToolException {
        Set<String> unmatched = new LinkedHashSet<>(keys);
        Map<String, List<KeyState>> recent = new HashMap<>();
        int window = traffic.sampleWindow();
        long deadline = System.nanoTime() + SAMPLING_NANOS;
        for (int samples = 0; window > 0 && !unmatched.isEmpty() && System.nanoTime() - deadline < 0; samples++) {
            if (samples % window == 0) {
                recent.clear();
                traffic.awaitCopy();
            }
            for (Pair pair : readBoth(source.batch(database, List.copyOf(unmatched), KeyState.horizon(0)))) {
                List<KeyState> originals = recent.computeIfAbsent(pair.key(), _ -> new ArrayList<>());
                originals.add(pair.original());
                if (originals.stream().anyMatch(original -> matches(original, pair.copy()))) {
                    unmatched.remove(pair.key());
                    deadline = System.nanoTime() + SAMPLING_NANOS;
                }
            }
        }
        return unmatched;
    }

    private boolean matches(KeyState original, KeyState copy) {
        return original.matchesOrExpired(copy, toleranceMillis) || (scope == Scope.MERGED && !original.exists());
    }

    /** Reads the target on another thread, at the same time as the source. */
    private List<Pair> readBoth(KeySource.Batch batch) throws ToolException {
        long startNanos = System.nanoTime();
        List<String> keys = batch.keys();
        FutureTask<List<KeyState>> reading =
                new FutureTask<>(() -> target.read(batch.database(), keys, batch.horizonMillis()));
        Thread.startVirtualThread(reading);
        try {
            List<KeyState> originals = batch.reading().states();
            List<KeyState> copies = reading.get();
            readingMillis = Math.max(readingMillis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
            return IntStream.range(0, keys.size())
                    .mapToObj(i -> new Pair(keys.get(i), originals.get(i), copies.get(i)))
                    .toList();
        } catch (ExecutionException failed) {
            throw switch (reading.exceptionNow()) {
                case ToolException failure -> failure;
                case OutOfMemoryError full -> throw full;
                default -> throw new IllegalStateException(failed);
            };
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        } finally {
            reading.cancel(true);
        }
    }

    /** The history of a key that has not matched yet. */
    private final class Suspect {
        @Nullable
        Pair last;

        int sourceChanges;
        boolean copyChanged;

        void observe(Pair next) {
            if (last != null) {
                sourceChanges += last.original().matches(next.original(), toleranceMillis) ? 0 : 1;
                copyChanged |= !last.copy().matches(next.copy(), toleranceMillis);
            }
            last = next;
        }
    }
}
