package dev.vedette.store.state.client;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.WatchList;
import dev.vedette.store.state.session.WatchedKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/** Tracks the keys that clients WATCH, and makes a client's EXEC fail when one of them changes. */
public final class Watches {

    private final Map<WatchedKey, Set<WatchList>> watchers = new HashMap<>();

    /** Adds a key to the client's watched keys. */
    public void watch(Session session, Database database, byte[] key) {
        WatchedKey watched = new WatchedKey(database.number(), new ByteKey(key));
        WatchList list = session.beginWatching();
        if (SetMaps.add(watchers, watched, list)) {
            list.add(watched, isExpired(database, key));
        }
    }

    /** Discards the client's queued transaction and its watched keys. */
    public void endTransaction(Session session) {
        session.endTransaction();
        unwatch(session);
    }

    /** Removes all the client's watched keys. */
    public void unwatch(Session session) {
        WatchList list = session.watched();
        if (list == null) {
            return;
        }
        for (WatchedKey watched : list.keys) {
            SetMaps.remove(watchers, watched, list);
        }
        session.endWatching();
    }

    /** Fails the transactions of the clients that watch a modified or deleted key. */
    public void touched(Database database, byte[] key) {
        if (watchers.isEmpty()) {
            return;
        }
        WatchedKey watched = new WatchedKey(database.number(), new ByteKey(key));
        Set<WatchList> lists = watchers.get(watched);
        if (lists == null) {
            return;
        }
        for (WatchList list : lists) {
            list.touched(watched, database);
        }
    }

    /** The same for a key argument. Does not allocate if no key is watched. */
    public void touched(Database database, Args args, int arg) {
        if (!watchers.isEmpty()) {
            touched(database, args.bytes(arg));
        }
    }

    /**
     * Called before a database is swapped with {@code other}, or flushed if {@code other} is the same database. Watched
     * keys that exist in either one count as changed.
     */
    public void databaseChanged(Database database, Database other) {
        for (Map.Entry<WatchedKey, Set<WatchList>> entry : watchers.entrySet()) {
            WatchedKey watched = entry.getKey();
            if (watched.database() == database.number()) {
                byte[] key = watched.key().bytes();
                boolean before = exists(database, key);
                boolean after = other != database && exists(other, key);
                boolean afterExpired = after && isExpired(other, key);
                if (before || after) {
                    entry.getValue().forEach(list -> list.exchanged(watched, before, after, afterExpired));
                }
            }
        }
    }

    /** Returns whether any of the client's watched keys has expired since WATCH. */
    public boolean expiredSince(Session session, IntFunction<Database> databases) {
        WatchList list = session.watched();
        if (list == null) {
            return false;
        }
        for (WatchedKey watched : list.keys) {
            if (!list.wasExpired(watched)
                    && isExpired(
                            databases.apply(watched.database()), watched.key().bytes())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of watched keys. */
    public int keys() {
        return watchers.size();
    }

    private static boolean isExpired(Database database, byte[] key) {
        Object entry = database.peekRaw(key, 0, key.length);
        return entry != null
                && Entries.expireAt(entry) >= 0
                && Entries.expireAt(entry) <= database.keyspace().nowMillis();
    }

    private static boolean exists(Database database, byte[] key) {
        return database.peekRaw(key, 0, key.length) != null;
    }
}
