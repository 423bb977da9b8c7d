package dev.vedette.store.type;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.RdbSink;
import java.util.function.Consumer;

/** Builds one opaque value from the pieces of its payload. */
final class OpaqueLoader implements RdbSink {
    private final OpaqueValue value;
    private final Consumer<Value> attach;
    private boolean attached;
    private long drainedBytes;

    OpaqueLoader(String typeName, int rdbType, Consumer<Value> attach) {
        this.value = new OpaqueValue(typeName, rdbType);
        this.attach = attach;
    }

    @Override
    public void write(byte[] array, int offset, int length) {
        if (!attached && value.blobBytes() + length > Entries.PACKED_VALUE_BYTES_MAX) {
            attached = true;
            attach.accept(value);
        }
        value.append(array, offset, length);
    }

    /** Reads the payload back and frees it, instead of {@link #finish}. Returns the number of bytes, or -1 at the end. */
    int drain(byte[] array, int offset, int length) {
        int count = value.drain(drainedBytes, array, offset, length);
        drainedBytes += Math.max(0, count);
        return count;
    }

    OpaqueValue finish() {
        value.compact();
        return value;
    }
}
