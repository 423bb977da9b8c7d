package dev.vedette.tools.transfer.copy;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.RdbKeys;
import dev.vedette.tools.datafile.StoredValue;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/** Copies the keys of some slots from RDB files to the target. */
record SnapshotLoad(
        ClusterWriter writer,
        SlotSet slots,
        IntUnaryOperator databases,
        LibrarySink libraries,
        Consumer<StoredValue> onKey)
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
    public void key(int database, StoredValue value, RdbKeys.Content content) throws ToolException, IOException {
        int slot = HashSlot.of(value.key());
        if (slots.contains(slot)) {
            writer.select(databases.applyAsInt(database));
            if (!value.isLarge() || !writer.sendPieces(slot, value)) {
                Write whole = value.isString()
                        ? Write.set(value.key(), content.read(), value.expireAtMillis())
                        : Write.restore(value.key(), content.read(), value.expireAtMillis());
                writer.send(whole);
            }
            onKey.accept(value);
        }
    }

    @Override
    public void library(byte[] code) throws ToolException {
        libraries.load(code);
    }
}
