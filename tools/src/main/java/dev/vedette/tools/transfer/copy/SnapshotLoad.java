package dev.vedette.tools.transfer.copy;

import dev.vedette.tools.backup.LargeValue;
import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.nio.file.Path;
import java.util.function.IntUnaryOperator;

/** Copies the keys of some slots from RDB files to the target. */
record SnapshotLoad(
        ClusterWriter writer, SlotSet slots, IntUnaryOperator databases, LibrarySink libraries, Runnable onKey)
        implements RdbKeys.Receiver {

    /** Receives the source of each function library. */
    @FunctionalInterface
    interface LibrarySink {
        void load(byte[] code) throws ToolException;
    }

    /** Returns once the target has acknowledged everything. */
    void copy(Path file) throws ToolException {
        RdbKeys.read(file, this);
        writer.flush();
    }

    @Override
    public void key(int database, byte[][] command) throws ToolException {
        int slot = HashSlot.of(command[1]);
        if (slots.contains(slot)) {
            writer.select(databases.applyAsInt(database));
            writer.send(new Write(slot, command));
            onKey.run();
        }
    }

    @Override
    public boolean large(int database, LargeValue value) throws ToolException {
        int slot = HashSlot.of(value.key());
        if (slots.contains(slot)) {
            writer.select(databases.applyAsInt(database));
            if (!writer.sendPieces(slot, value)) {
                return false;
            }
            onKey.run();
        }
        return true;
    }

    @Override
    public void library(byte[] code) throws ToolException {
        libraries.load(code);
    }
}
