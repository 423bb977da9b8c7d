package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the keys of a slot migration as RESP commands, each for one hash slot. Small strings share an MSET.
 */
final class SlotCommandWriter implements DataSetWriter {

    private static final byte[] MSET = "MSET".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SET = "SET".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PXAT = "PXAT".getBytes(StandardCharsets.US_ASCII);
    private static final int BATCH_KEYS_MAX = 128;
    private static final int BATCH_BYTES_MAX = 32 * 1024;

    private final DataSetCommands out;
    /** The arguments of the unfinished MSET, or empty. */
    private final List<byte[]> batch = new ArrayList<>();

    private int batchSlot;
    private int batchBytes;

    SlotCommandWriter(DataSetCommands out) {
        this.out = out;
    }

    /** Writes nothing: function libraries and index definitions belong to no slot. */
    @Override
    public void begin() {}

    /** Writes nothing: cluster mode has one database. */
    @Override
    public void selectDb(int database) {}

    @Override
    public void write(Object entry) throws IOException {
        Value value = Entries.value(entry);
        long expireAt = Entries.expireAt(entry);
        if (value != null) {
            out.write(entry);
        } else if (expireAt >= 0) {
            out.command(SET, Entries.key(entry), Entries.stringBytes(entry), PXAT, Decimals.bytes(expireAt));
        } else {
            addToBatch(Entries.key(entry), Entries.stringBytes(entry));
        }
    }

    private void addToBatch(byte[] key, byte[] value) throws IOException {
        int slot = HashSlot.of(key, 0, key.length);
        if (slot != batchSlot || batch.size() > 2 * BATCH_KEYS_MAX || batchBytes > BATCH_BYTES_MAX) {
            endBatch();
        }
        if (batch.isEmpty()) {
            batch.add(MSET);
            batchSlot = slot;
        }
        batch.add(key);
        batch.add(value);
        batchBytes += key.length + value.length;
    }

    private void endBatch() throws IOException {
        if (!batch.isEmpty()) {
            out.command(batch.toArray(byte[][]::new));
            batch.clear();
            batchBytes = 0;
        }
    }

    @Override
    public void end() throws IOException {
        endBatch();
        out.flush();
    }
}
