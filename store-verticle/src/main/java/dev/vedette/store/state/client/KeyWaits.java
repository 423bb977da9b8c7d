package dev.vedette.store.state.client;

import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.WatchedKey;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks clients that are blocked on keys by BLPOP and related commands.
 *
 * <p>A key that receives a value of the awaited type is marked as ready. After the command or transaction that wrote
 * it, the dispatcher retries the blocked clients in the order in which they blocked. For a change outside a command, a timer does.
 */
public final class KeyWaits {

    /** One blocked client. Compared by identity. */
    public interface KeyWait {
        int database();

        List<ByteKey> keys();

        /** Returns whether the client gets an error if a key is deleted or changes type. */
        boolean failsOnLoss();

        /** Tries to unblock the client, given the key's entry. Returns true if it was served or has failed. */
        boolean retry(Ready ready, @Nullable Object entry);
    }

    /**
     * A key whose blocked clients must be rechecked.
     *
     * @param mayServe true if the key may have new data; false if the only question is whether it was deleted or
     *     changed type
     */
    public record Ready(WatchedKey place, boolean mayServe) {}

    private final Map<WatchedKey, Set<KeyWait>> waiting = new HashMap<>();
    /** The ready keys, oldest first, each mapped to its {@code mayServe} flag. */
    private final LinkedHashMap<WatchedKey, Boolean> ready = new LinkedHashMap<>();

    private int waitsThatFailOnDelete;
    private Runnable onReady = () -> {};

    /** Sets the listener that runs whenever a key is marked as ready. */
    public void onReady(Runnable listener) {
        onReady = listener;
    }

    /** Registers the wait under each of its keys. */
    public void add(KeyWait wait) {
        for (ByteKey key : wait.keys()) {
            SetMaps.add(waiting, new WatchedKey(wait.database(), key), wait);
        }

        if (wait.failsOnLoss()) {
            waitsThatFailOnDelete++;
        }
    }

    /** Returns the number of keys that clients are blocked on. */
    public int keys() {
        return waiting.size();
    }

    /** Returns the number of keys whose deletion would unblock a client. */
    public long keysThatFailOnLoss() {
        return waitsThatFailOnDelete == 0
                ? 0
                : waiting.values().stream()
                        .filter(ofKey -> ofKey.stream().anyMatch(KeyWait::failsOnLoss))
                        .count();
    }

    public void remove(KeyWait wait) {
        for (ByteKey key : wait.keys()) {
            SetMaps.remove(waiting, new WatchedKey(wait.database(), key), wait);
        }

        if (wait.failsOnLoss()) {
            waitsThatFailOnDelete--;
        }
    }

    /** Returns whether no client is blocked on a key. */
    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Marks a key as ready because it has new data. */
    public void keyAdded(int database, byte[] key) {
        if (waiting.isEmpty()) {
            return;
        }
        WatchedKey place = new WatchedKey(database, new ByteKey(key));
        if (waiting.containsKey(place)) {
            markReady(place, true);
        }
    }

    /** Marks all awaited keys of a database as ready, after SWAPDB. */
    public void databaseChanged(int database) {
        for (WatchedKey place : waiting.keySet()) {
            if (place.database() == database) {
                markReady(place, true);
            }
        }
    }

    /** Returns whether any blocked client must be notified if its key is deleted or changes type. */
    public boolean hasWaitsThatFailOnDelete() {
        return waitsThatFailOnDelete > 0;
    }

    /** Marks a modified or deleted key for a check of whether it was lost. */
    public void keyTouched(int database, byte[] key) {
        WatchedKey place = new WatchedKey(database, new ByteKey(key));
        if (waiting.containsKey(place)) {
            markReady(place, false);
        }
    }

    /** Marks all awaited keys of a flushed database for a check of whether they were lost. */
    public void databaseEmptied(int database) {
        for (WatchedKey place : waiting.keySet()) {
            if (place.database() == database) {
                markReady(place, false);
            }
        }
    }

    private void markReady(WatchedKey place, boolean mayServe) {
        ready.merge(place, mayServe, Boolean::logicalOr);
        onReady.run();
    }

    /** Returns whether any key is ready. */
    public boolean hasReady() {
        return !ready.isEmpty();
    }

    public Ready nextReady() {
        Map.Entry<WatchedKey, Boolean> oldest = ready.pollFirstEntry();
        return new Ready(oldest.getKey(), oldest.getValue());
    }

    /**
     * Iterates over the key's waits, oldest first, skipping the first {@code passed}. Unblocking one invalidates the
     * iterator.
     */
    public Iterator<KeyWait> waitsFor(WatchedKey place, int passed) {
        Iterator<KeyWait> oldestFirst = waiting.getOrDefault(place, Set.of()).iterator();
        for (int i = 0; i < passed && oldestFirst.hasNext(); i++) {
            oldestFirst.next();
        }
        return oldestFirst;
    }
}
