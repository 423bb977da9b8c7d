package dev.vedette.store.type.spi;

import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.extension.OtherKeys;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.List;

/**
 * One data type: its commands and its serialized forms. Operations that the keyspace needs, such as memory accounting,
 * copying and digests, are methods of the type's {@link Value}.
 *
 * <p>Implementations are stateless, because the servers of a process share them. {@link #write} and {@link #rewrite} also
 * run on snapshot threads, at the same time as read commands, and must not modify the value. Command handlers use the
 * value class directly, so this interface is not on the path of a request.
 *
 * @param <V> the class of the type's values
 */
public interface DataType<V extends Value> {

    /** Returns the name that TYPE reports. It equals {@link Value#typeName} of every value. */
    String name();

    /** Returns the command families. Each server calls this once, when it starts. */
    List<List<Command>> commands();

    /** Writes the RDB type byte and the value. The writer's format holds the value's {@link Value#features}. */
    void write(V value, RdbWriter out) throws IOException;

    /**
     * Writes commands that recreate the value, for slot migration and for an AOF without an RDB preamble.
     *
     * @return false, without any output, if the value is to be written as one RESTORE command
     */
    default boolean rewrite(byte[] key, V value, CommandWriter out) throws IOException {
        return false;
    }

    /** Returns the form of a module value that the DUMP command serializes. */
    default V withoutReferences(V value) {
        return value;
    }

    /** Returns false if Redis refuses COPY for this type. */
    default boolean redisCanCopy() {
        return true;
    }

    /** Called before RENAME moves a module value. */
    default void beforeRename(V value, byte[] newKey, OtherKeys keys) {}

    /** Returns the reply to OBJECT ENCODING. The time must not grow with the size of a large value. */
    default String encoding(V value, Settings settings) {
        return value.encoding();
    }

    /** Returns an empty value to unpack a cell into. Only types whose values are {@link PackableValue}s have one. */
    default PackableValue emptyPackable() {
        throw new UnsupportedOperationException(name() + " is not a packable type");
    }
}
