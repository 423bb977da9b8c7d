package dev.vedette.store.state.change;

import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Interleaves a replica's local writes with the master's stream, for the AOF only. The replication stream must stay a
 * byte-for-byte copy of the master's, so local writes cannot be part of it. Runs on the event loop.
 */
final class LocalWrites {

    /** This iteration's bytes for the AOF; null while they equal the replication stream. */
    private @Nullable ByteArrayOutputStream merged;

    /** Local writes that a master's command caused. They belong after that command, which is appended once it has run. */
    private final ByteArrayOutputStream deferred = new ByteArrayOutputStream(0);

    boolean isEmpty() {
        return merged == null;
    }

    /** Starts merging if necessary, given the stream bytes that this iteration has produced so far. */
    void begin(byte[] stream, int length) {
        if (merged == null) {
            merged = new ByteArrayOutputStream();
            merged.write(stream, 0, length);
        }
    }

    void addLocal(byte[] bytes, int from, int length, boolean defer) {
        if (merged != null) {
            (defer ? deferred : merged).write(bytes, from, length);
        }
    }

    void addStream(byte[] bytes, int from, int length) {
        if (merged != null) {
            merged.write(bytes, from, length);
            merged.writeBytes(deferred.toByteArray());
            deferred.reset();
        }
    }

    /** Returns the merged bytes and starts over. Returns null if there was no local write. */
    byte @Nullable [] take() {
        addStream(new byte[0], 0, 0);
        ByteArrayOutputStream taken = merged;
        merged = null;
        return taken == null ? null : taken.toByteArray();
    }
}
