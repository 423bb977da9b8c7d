package dev.vedette.store.type.hash;

import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.spi.ValueLoader;
import dev.vedette.store.type.table.LoadBatch;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds hashes from an RDB. */
public final class HashLoader implements ValueLoader {

    private final int entriesMax;
    private final int valueMax;
    private @Nullable HashValue value;
    /** Null until the value is large. */
    private @Nullable LoadBatch batch;

    public HashLoader(ServerConfig config) {
        entriesMax = config.getInt("hash-max-listpack-entries");
        valueMax = config.getInt("hash-max-listpack-value");
    }

    @Override
    public void begin(int sizeHint) {
        batch = null;
        value = new HashValue();
    }

    /** @param expireAtMillis the field's expiry time, or -1 */
    public void field(byte[] field, int fieldLength, byte[] text, int textLength, long expireAtMillis)
            throws IOException {
        if (batch != null) {
            batch.add(field, fieldLength, text, textLength, expireAtMillis);
            return;
        }
        insert(field, fieldLength, text, textLength, expireAtMillis);
        if (value != null && value.isWorthPrefetching()) {
            batch = new LoadBatch(value, this::insert);
        }
    }

    private void insert(byte[] field, int fieldLength, byte[] text, int textLength, long expireAtMillis)
            throws IOException {
        HashValue hash = Objects.requireNonNull(value);
        hash.admit(fieldLength, valueMax);
        hash.admit(textLength, valueMax);
        if (!hash.set(field, 0, fieldLength, text, 0, textLength, entriesMax)) {
            throw RdbFormatException.corrupt("Duplicate hash fields detected");
        }
        if (expireAtMillis != -1) {
            hash.setExpireAt(field, 0, fieldLength, expireAtMillis);
        }
    }

    @Override
    public @Nullable Value current() {
        return value;
    }

    @Override
    public Value finish() throws IOException {
        if (batch != null) {
            batch.flush();
            batch = null;
        }
        Value finished = Objects.requireNonNull(value);
        value = null;
        return finished;
    }
}
