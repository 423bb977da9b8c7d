package dev.vedette.store.type;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.type.bloom.BloomType;
import dev.vedette.store.type.countmin.CountMinType;
import dev.vedette.store.type.cuckoo.CuckooType;
import dev.vedette.store.type.hash.HashType;
import dev.vedette.store.type.json.JsonType;
import dev.vedette.store.type.list.ListType;
import dev.vedette.store.type.set.SetType;
import dev.vedette.store.type.sortedset.SortedSetType;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.store.type.spi.ModuleType;
import dev.vedette.store.type.stream.StreamType;
import dev.vedette.store.type.string.StringType;
import dev.vedette.store.type.tdigest.TDigestType;
import dev.vedette.store.type.topk.TopKType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The registry of data types. A new type is one more line in {@link #ALL}. */
public final class DataTypes {

    /** In the order of the command reference. */
    public static final List<DataType<?>> ALL = List.of(
            new StringType(),
            new ListType(),
            new HashType(),
            new SetType(),
            new SortedSetType(),
            new StreamType(),
            new JsonType(),
            new BloomType(),
            new CuckooType(),
            new CountMinType(),
            new TopKType(),
            new TDigestType());

    private static final Map<String, DataType<?>> BY_NAME = byName();
    private static final OpaqueType OPAQUE = new OpaqueType();

    private DataTypes() {}

    private static Map<String, DataType<?>> byName() {
        Map<String, DataType<?>> types = new HashMap<>();
        for (DataType<?> type : ALL) {
            if (types.put(type.name(), type) != null) {
                throw new IllegalStateException("data type registered twice: " + type.name());
            }
        }
        return types;
    }

    /** Returns the type of a value. Pass only that value to its methods. */
    @SuppressWarnings("unchecked") // A type's name identifies the class of its values.
    public static DataType<Value> of(Value value) {
        return (DataType<Value>) (value instanceof OpaqueValue ? OPAQUE : named(value.typeName()));
    }

    private static DataType<?> named(String name) {
        DataType<?> type = BY_NAME.get(name);
        if (type == null) {
            throw new IllegalStateException("data type not registered: " + name);
        }
        return type;
    }

    /** Returns the module type with this name, or null if none is registered. */
    public static @Nullable ModuleType<?> moduleType(String name) {
        return BY_NAME.get(name) instanceof ModuleType<?> type ? type : null;
    }

    /** Returns the Redis modules whose types are registered. */
    public static List<ModuleType.Provider> modules() {
        List<ModuleType.Provider> modules = new ArrayList<>();
        for (DataType<?> type : ALL) {
            if (type instanceof ModuleType<?> module && !modules.contains(module.provider())) {
                modules.add(module.provider());
            }
        }
        return modules;
    }

    /** Returns the command families of all types. */
    public static List<List<Command>> commands() {
        List<List<Command>> families = new ArrayList<>();
        for (DataType<?> type : ALL) {
            families.addAll(type.commands());
        }
        return families;
    }

    /** Returns the lower-case names of the module types' commands. */
    public static Set<String> moduleCommands() {
        return ALL.stream()
                .filter(ModuleType.class::isInstance)
                .flatMap(type -> type.commands().stream())
                .flatMap(List::stream)
                .map(Command::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the reply to OBJECT ENCODING for a keyspace entry. */
    public static String encoding(Object entry, Settings settings) {
        Value value = Entries.value(entry);
        return value == null ? Entries.encoding(entry) : of(value).encoding(value, settings);
    }

    /** Returns a server's empty keyspace. Cluster mode has one database, whatever {@code databases} is. */
    public static Keyspace newKeyspace(boolean clusterMode, int databases) {
        return clusterMode
                ? Keyspace.bySlot(DataTypes::emptyPackable)
                : Keyspace.of(databases, DataTypes::emptyPackable);
    }

    /** The {@link PackableValue.Factory} of a server's keyspace. */
    public static PackableValue emptyPackable(ValueType kind) {
        return named(kind.word()).emptyPackable();
    }
}
