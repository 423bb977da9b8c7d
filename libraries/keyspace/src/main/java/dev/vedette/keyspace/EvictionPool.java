package dev.vedette.keyspace;

import dev.vedette.wire.resp.HashSlot;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Selects keys for eviction by sampling, which approximates the exact order without keeping keys sorted.
 *
 * <p>Each selection samples a few entries from every database and keeps the best 16 candidates seen so far:
 *
 * <pre>
 *   samples from each database  --->  | worst | ... | ... | best |  --->  next victim
 *                                       0                   15
 * </pre>
 *
 * <p>Candidates can become stale. One that was deleted or accessed after sampling is discarded when it comes up.
 */
public final class EvictionPool {

    /** A key selected for eviction. */
    @SuppressWarnings("ArrayRecordComponent") // The caller owns the array.
    public record Victim(Database database, byte[] key) {}

    private static final int SIZE = 16;

    private final long[] scores = new long[SIZE];
    private final byte[][] keys = new byte[SIZE][];
    private final int[] databases = new int[SIZE];
    private int count;
    private EvictionPolicy rankedBy = EvictionPolicy.NOEVICTION;
    private int lastDatabase;

    /**
     * Returns the next key to evict, or null if the policy allows none.
     *
     * @param samples the number of entries to sample per database
     */
    public @Nullable Victim next(Keyspace keyspace, EvictionPolicy policy, int samples) {
        if (!policy.evicts()) {
            return null;
        }
        if (policy.isRandom()) {
            return nextRandom(keyspace, policy);
        }
        if (policy != rankedBy) {
            // Scores from different policies are not comparable.
            rankedBy = policy;
            count = 0;
        }
        while (sample(keyspace, policy, samples)) {
            Victim victim = takeBest(keyspace, policy);
            if (victim != null) {
                return victim;
            }
        }
        return null;
    }

    /** Picks a random key, visiting the databases round-robin. */
    private @Nullable Victim nextRandom(Keyspace keyspace, EvictionPolicy policy) {
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            lastDatabase = (lastDatabase + 1) % keyspace.databaseCount();
            Database database = keyspace.database(lastDatabase);
            Object entry = policy.isOnlyWithTtl() ? randomWithTtl(database) : database.random();
            if (entry != null) {
                return new Victim(database, Entries.key(entry));
            }
        }
        return null;
    }

    private static @Nullable Object randomWithTtl(Database database) {
        Object[] found = new Object[1];
        database.sample(ThreadLocalRandom.current(), 1, true, entry -> found[0] = entry);
        return found[0];
    }

    /** Samples each database into the pool. Returns false if no entry is evictable. */
    private boolean sample(Keyspace keyspace, EvictionPolicy policy, int samples) {
        boolean any = false;
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            Database database = keyspace.database(i);
            any |= database.size() > 0
                    && database.sample(
                            ThreadLocalRandom.current(),
                            samples,
                            policy.isOnlyWithTtl(),
                            entry -> addCandidate(policy.score(entry, keyspace), database, entry));
        }
        return any;
    }

    private void addCandidate(long score, Database database, Object entry) {
        int index = 0;
        while (index < count && scores[index] < score) {
            index++;
        }
        if (count == SIZE) {
            if (index == 0) {
                return;
            }
            // The pool is full: drop the worst candidate.
            index--;
            move(1, 0, index);
        } else {
            move(index, index + 1, count - index);
            count++;
        }
        scores[index] = score;
        keys[index] = Entries.key(entry);
        databases[index] = database.number();
    }

    private void move(int from, int to, int length) {
        System.arraycopy(scores, from, scores, to, length);
        System.arraycopy(keys, from, keys, to, length);
        System.arraycopy(databases, from, databases, to, length);
    }

    private @Nullable Victim takeBest(Keyspace keyspace, EvictionPolicy policy) {
        while (count > 0) {
            count--;
            byte[] key = keys[count];
            Database database = keyspace.database(databases[count]);
            Object entry = database.peekRaw(key, 0, key.length);
            boolean hidden = keyspace.isBySlot() && database.isHidden(HashSlot.of(key));
            if (entry != null && !hidden && policy.admits(entry) && policy.score(entry, keyspace) >= scores[count]) {
                return new Victim(database, key);
            }
        }
        return null;
    }

    /** For tests: returns the candidates' scores in ascending order. */
    long[] scores() {
        return Arrays.copyOf(scores, count);
    }
}
