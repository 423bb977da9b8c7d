package dev.vedette.store.type.set;

import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.spi.ValueLoader;
import dev.vedette.store.type.table.LoadBatch;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds sets from an RDB. */
public final class SetLoader implements ValueLoader {

    private final int intsetMax;
    private @Nullable SetValue value;
    /** Null until the value is large. */
    private @Nullable LoadBatch batch;

    private int sizeHint;

    public SetLoader(ServerConfig config) {
        intsetMax = config.getInt("set-max-intset-entries");
    }

    @Override
    public void begin(int sizeHint) {
        batch = null;
        this.sizeHint = sizeHint;
        value = null;
    }

    public void member(byte[] member, int length) throws IOException {
        if (batch != null) {
            batch.add(member, length, member, 0, -1);
            return;
        }
        insert(member, length);
        if (value != null && value.isWorthPrefetching()) {
            batch = new LoadBatch(value, (key, keyLength, _, _, _) -> insert(key, keyLength));
        }
    }

    private void insert(byte[] member, int length) throws IOException {
        SetValue set = value;
        if (set == null) {
            set = sizeHint > intsetMax ? SetValue.hashtable() : SetValue.forMember(member, 0, length);
            value = set;
        }
        if (!set.add(member, 0, length, intsetMax)) {
            throw RdbFormatException.corrupt("Duplicate set members detected");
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
