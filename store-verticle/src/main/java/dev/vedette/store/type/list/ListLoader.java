package dev.vedette.store.type.list;

import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.spi.ValueLoader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds lists from an RDB. */
public final class ListLoader implements ValueLoader {

    private final int chunkSize;
    private @Nullable ListValue value;

    public ListLoader(ServerConfig config) {
        chunkSize = config.getInt("list-max-listpack-size");
    }

    @Override
    public void begin(int sizeHint) {
        value = new ListValue(chunkSize);
    }

    public void element(byte[] element, int length) {
        Objects.requireNonNull(value).pushLast(element, 0, length);
    }

    @Override
    public @Nullable Value current() {
        return value;
    }

    @Override
    public Value finish() {
        Value finished = Objects.requireNonNull(value);
        value = null;
        return finished;
    }
}
