package dev.vedette.store.type.hash;

import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.spi.ValueLoader;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds hashes from an RDB. */
public final class HashLoader implements ValueLoader {

    private final int entriesMax;
    private final int valueMax;
    private @Nullable HashValue value;

    public HashLoader(ServerConfig config) {
        entriesMax = config.getInt("hash-max-listpack-entries");
        valueMax = config.getInt("hash-max-listpack-value");
    }

    @Override
    public void begin(int sizeHint) {
        value = new HashValue();
    }

    public void field(byte[] field, byte[] text, long expireAtMillis) throws IOException {
        field(field, text);
        Objects.requireNonNull(value).setExpireAt(field, 0, field.length, expireAtMillis);
    }

    public void field(byte[] field, byte[] text) throws IOException {
        HashValue hash = Objects.requireNonNull(value);
        hash.admit(field.length, valueMax);
        hash.admit(text.length, valueMax);
        if (!hash.set(field, 0, field.length, text, 0, text.length, entriesMax)) {
            throw RdbFormatException.corrupt("Duplicate hash fields detected");
        }
    }

    @Override
    public Value finish() {
        Value finished = Objects.requireNonNull(value);
        value = null;
        return finished;
    }
}
