package dev.vedette.store.extension;

import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbFormat;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A data type of an extension. It is stored as Redis stores a module's type: as a list of fields under a type name and an
 * encoding version. Its values are of the kind {@code ValueType.MODULE}.
 *
 * <p>Implementations are stateless. {@link #writeFields} and {@link #rewrite} also run on snapshot threads, at the same
 * time as read commands, and must not modify the value.
 *
 * @param <V> the class of the type's values
 */
public interface ModuleType<V extends Value> {

    /** Returns the name that TYPE reports, which has nine characters in a module value. It equals {@link Value#typeName} of every value. */
    String name();

    List<ModuleCommand> commands();

    /** Returns the RDB type byte. A type that Redis builds in has its own, with {@linkplain ModuleReader plain fields} and no version. */
    default int rdbType() {
        return RdbFormat.TYPE_MODULE_2;
    }

    /** Returns the encoding version that {@link #writeFields} produces. */
    int version();

    /** Returns an older version if that holds the value, so that older servers can load it. */
    default int version(V value) {
        return version();
    }

    /** Returns a read-only view for the DUMP command, without references to other keys. Snapshots and migrations keep those. */
    default V withoutReferences(V value) {
        return value;
    }

    /** Returns false if Redis's module refuses COPY for this type. A Redis replica then receives the new value instead. */
    default boolean redisCanCopy() {
        return true;
    }

    /** Lets a writable value update the keys that refer to it, before RENAME moves it. */
    default void beforeRename(V value, byte[] newKey, OtherKeys keys) {}

    /** Writes the fields in the order that {@link #readFields} reads them. */
    void writeFields(V value, ModuleWriter out) throws IOException;

    /**
     * Reads all fields of a value. The input is untrusted: RESTORE passes a client's payload. Runs on any thread.
     *
     * <p>To load a large value without a second copy, call {@link ModuleReader#commit}, attach the empty value, and fill it
     * from {@link ModuleReader#openString}.
     *
     * @param attach makes a new value allocate its blobs off-heap; the caller frees the value if the load fails
     * @return null if the version or the content is unsupported; the value is then kept as an {@link OpaqueValue}
     * @throws IOException from {@link ModuleReader#corrupt} if the fields are invalid
     */
    @Nullable
    Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException;

    /**
     * Writes commands that recreate the value, for slot migration and for an AOF without an RDB preamble.
     *
     * @return false, without any output, if the value is to be written as one RESTORE command
     */
    default boolean rewrite(byte[] key, V value, CommandWriter out) throws IOException {
        return false;
    }
}
