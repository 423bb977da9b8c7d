package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.spi.ValueLoader;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds sorted sets from an RDB. */
public final class SortedSetLoader implements ValueLoader {

    private final int entriesMax;
    private final int valueMax;
    private @Nullable SortedSetValue value;
    private int sizeHint;

    public SortedSetLoader(ServerConfig config) {
        entriesMax = config.getInt("zset-max-listpack-entries");
        valueMax = config.getInt("zset-max-listpack-value");
    }

    @Override
    public void begin(int sizeHint) {
        this.sizeHint = sizeHint;
        value = null;
    }

    public void member(byte[] member, int length, double score) throws IOException {
        SortedSetValue sorted = value;
        if (sorted == null) {
            boolean packed = sizeHint <= entriesMax;
            sorted = SortedSetValue.forMember(length, packed ? entriesMax : 0, valueMax);
            value = sorted;
        }
        SortedSetValue.Outcome outcome = sorted.put(member, 0, length, score, SortedSetValue.NX, entriesMax, valueMax);
        if (outcome != SortedSetValue.Outcome.ADDED) {
            throw RdbFormatException.corrupt("Duplicate zset fields detected");
        }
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
