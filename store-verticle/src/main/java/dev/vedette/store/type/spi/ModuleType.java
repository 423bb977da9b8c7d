package dev.vedette.store.type.spi;

import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbFormat;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A data type that Redis provides through a module, and stores as a list of fields under a type name and an encoding
 * version. Its {@link #name} has nine characters, and its values are of the kind {@code ValueType.MODULE}.
 *
 * @param <V> the class of the type's values
 */
public interface ModuleType<V extends Value> extends DataType<V> {

    /** A Redis module, as MODULE LIST and INFO report it. Several types may belong to one. */
    record Provider(String name, int version) {}

    /** Returns the module that provides the type in Redis. */
    Provider provider();

    /** Returns the encoding version that {@link #writeFields} produces. */
    int version();

    /** Writes the fields in the order that {@link #readFields} reads them. */
    void writeFields(V value, ModuleWriter out) throws IOException;

    /**
     * Reads all fields of a value. The input is untrusted: RESTORE passes a client's payload. Runs on any thread.
     *
     * @return null if the version or the content is unsupported; the value is then kept as an {@link OpaqueValue}
     * @throws IOException from {@link ModuleReader#corrupt} if the fields are invalid
     */
    @Nullable
    Value readFields(ModuleReader in) throws IOException;

    @Override
    default void write(V value, RdbWriter out) throws IOException {
        ModuleWriter fields = new ModuleWriter(out, name(), version());
        writeFields(value, fields);
        fields.end();
    }

    /** Parses the payload of a value with this type's name. */
    default Value read(byte[] payload) throws IOException {
        ModuleReader in = new ModuleReader(payload);
        Value value = readFields(in);
        if (value == null) {
            return new OpaqueValue(name(), RdbFormat.TYPE_MODULE_2, payload);
        }
        in.end();
        return value;
    }
}
