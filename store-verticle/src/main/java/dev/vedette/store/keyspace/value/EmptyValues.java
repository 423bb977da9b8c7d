package dev.vedette.store.keyspace.value;

import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.keyspace.PackableValue;
import dev.vedette.store.keyspace.ValueType;

/** The {@link PackableValue.Factory} of a server's keyspace. */
public final class EmptyValues {

    private EmptyValues() {}

    /** Returns a server's empty keyspace. Cluster mode has one database, whatever {@code databases} is. */
    public static Keyspace keyspace(boolean clusterMode, int databases) {
        return clusterMode ? Keyspace.bySlot(EmptyValues::of) : Keyspace.of(databases, EmptyValues::of);
    }

    /** Returns a new, empty collection of the type, to unpack a cell into. */
    public static PackableValue of(ValueType type) {
        return switch (type) {
            case LIST -> new ListValue(-1);
            case SET -> new SetValue();
            case ZSET -> new SortedSetValue(new PackedScores(), null, null);
            case HASH -> new HashValue();
            case STRING, STREAM, MODULE ->
                throw new IllegalArgumentException(type + " is not a packable collection type");
        };
    }
}
