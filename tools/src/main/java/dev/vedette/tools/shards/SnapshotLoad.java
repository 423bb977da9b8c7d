package dev.vedette.tools.shards;

import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Copies the keys of some slots from an RDB file into a cluster. */
final class SnapshotLoad implements RdbKeys.Receiver {

    private final String origin;
    private final BitSet slots;
    private final @Nullable ClusterWriter writer;
    private final Runnable onKey;

    private SnapshotLoad(String origin, SlotSet slots, @Nullable ClusterWriter writer, Runnable onKey) {
        this.origin = origin;
        this.slots = slots.bits();
        this.writer = writer;
        this.onKey = onKey;
    }

    /**
     * Verifies the file and returns the number of keys that {@link #copy} would write.
     *
     * @param origin the name of the data in messages
     */
    static long count(Path file, String origin, SlotSet slots) throws ToolException {
        AtomicLong keys = new AtomicLong();
        RdbKeys.read(file, new SnapshotLoad(origin, slots, null, keys::incrementAndGet));
        return keys.get();
    }

    /** Writes the keys and function libraries, and returns once all are acknowledged. */
    static void copy(Path file, SlotSet slots, ClusterWriter writer, Runnable onKey) throws ToolException {
        RdbKeys.read(file, new SnapshotLoad(file.toString(), slots, writer, onKey));
        writer.flush();
    }

    @Override
    public void key(int database, byte[][] command) throws ToolException {
        if (database != 0) {
            throw ToolException.refused(
                    origin + " has keys in database " + database + ", but a cluster has only database 0");
        }
        int slot = HashSlot.of(command[1]);
        if (slots.get(slot)) {
            if (writer != null) {
                writer.send(slot, command);
            }
            onKey.run();
        }
    }

    @Override
    public void library(byte[] code) throws ToolException {
        if (writer != null) {
            writer.loadLibrary(code);
        }
    }
}
