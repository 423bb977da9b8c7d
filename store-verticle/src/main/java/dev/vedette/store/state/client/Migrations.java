package dev.vedette.store.state.client;

import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.WatchedKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The keys that MIGRATE is currently transferring. Writes to these keys are postponed until the transfer succeeds or
 * fails; other commands are not affected.
 */
public final class Migrations {

    private final Set<WatchedKey> inTransfer = new HashSet<>();
    private final Pauses pauses;

    Migrations(Pauses pauses) {
        this.pauses = pauses;
    }

    /** Marks the keys as being transferred. */
    public void begin(int database, List<byte[]> keys) {
        keys.forEach(key -> inTransfer.add(new WatchedKey(database, new ByteKey(key))));
    }

    /** Marks the transfer as finished or failed, and resumes postponed clients. */
    public void end(int database, List<byte[]> keys) {
        keys.forEach(key -> inTransfer.remove(new WatchedKey(database, new ByteKey(key))));
        pauses.resumeClients();
    }

    public boolean isIdle() {
        return inTransfer.isEmpty();
    }

    /** Returns whether the key is being transferred. */
    public boolean contains(int database, byte[] key) {
        return inTransfer.contains(new WatchedKey(database, new ByteKey(key)));
    }
}
