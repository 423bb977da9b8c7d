package dev.vedette.store.type;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.rdb.RdbMeta;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A {@link ValueBuilder} that keeps one value at a time, for checks and tools. Large values are built off-heap. */
public abstract class ValueInspector extends ValueBuilder {
    /** Owns the off-heap memory, and has no keys. */
    private @Nullable Keyspace scratch;

    protected ValueInspector(ServerConfig config) {
        super(config);
    }

    /** Receives each finished value other than a string. The value is freed afterwards. */
    protected abstract void inspect(byte[] name, RdbMeta about, Value value) throws IOException;

    @Override
    protected final void attach(Value value) {
        if (scratch == null) {
            scratch = Keyspace.of(1);
        }
        scratch.attach(value);
    }

    @Override
    protected final void built(byte[] name, RdbMeta about, Value value) throws IOException {
        inspect(name, about, value);
        if (scratch != null) {
            scratch.writeBack();
        }
    }

    /** Returns the off-heap memory to the OS now, including that of an unfinished value. Otherwise the GC does. */
    public final void release() {
        if (scratch != null) {
            scratch.release();
            scratch = null;
        }
    }
}
