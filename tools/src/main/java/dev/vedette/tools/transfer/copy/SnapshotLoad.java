package dev.vedette.tools.transfer.copy;

import dev.vedette.tools.backup.LargeValue;
import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.BackupManifest;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.RequestLimits;
import dev.vedette.tools.transfer.destination.SizeCheck;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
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

    /**
     * Verifies a file that may only use the target's databases, and returns its number of keys in these slots.
     *
     * @param origin the name of the data in messages
     * @param observer receives the commands for the index definitions and the keys, except for large ones
     */
    static long count(Path file, String origin, SlotSet slots, TransferTarget target, Consumer<byte[][]> observer)
            throws ToolException {
        AtomicLong keys = new AtomicLong();
        AtomicLong largestBytes = new AtomicLong();
        RdbKeys.read(file, new RdbKeys.Receiver() {
            @Override
            public void key(int database, byte[][] command) throws ToolException {
                add(database, command[1]);
                observer.accept(command);
            }

            @Override
            public void indexes(List<byte[][]> definitions) {
                definitions.forEach(observer);
            }

            @Override
            public boolean large(int database, LargeValue value) throws ToolException {
                add(database, value.key());
                largestBytes.accumulateAndGet(value.bytes(), Math::max);
                if (value.hasModuleType() || value.type().equals(LargeValue.ARRAY)) {
                    target.unusable().addKey(value.key(), value.type());
                }
                return true;
            }

            @Override
            public void library(byte[] code) {}

            private void add(int database, byte[] key) throws ToolException {
                if (!target.takes(database)) {
                    throw ToolException.failed(
                            origin + " has keys in database " + database + ", but a cluster has only database 0");
                }
                keys.addAndGet(slots.contains(HashSlot.of(key)) ? 1 : 0);
            }
        });
        // The Check step reads no snapshot for a target with the default limits.
        if (largestBytes.get() > RequestLimits.DEFAULT_BYTES) {
            SizeCheck.require(target, Demands.of(List.of(new BackupManifest.Part(file, slots, -1))));
        }
        return keys.get();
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
