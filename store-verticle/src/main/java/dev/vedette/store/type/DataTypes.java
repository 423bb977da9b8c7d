package dev.vedette.store.type;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.type.hash.HashType;
import dev.vedette.store.type.list.ListType;
import dev.vedette.store.type.set.SetType;
import dev.vedette.store.type.sortedset.SortedSetType;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.store.type.stream.StreamType;
import dev.vedette.store.type.string.StringType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The registry of data types: the core types, and those of the installed extensions. */
public final class DataTypes {

    static final List<DataType<?>> ALL = all();

    private static final Map<String, DataType<?>> BY_NAME = byName();
    private static final OpaqueType OPAQUE = new OpaqueType();

    private DataTypes() {}

    private static List<DataType<?>> all() {
        List<DataType<?>> types = new ArrayList<>(List.of(
                new StringType(),
                new ListType(),
                new HashType(),
                new SetType(),
                new SortedSetType(),
                new StreamType()));
        for (Extension extension : InstalledExtensions.all()) {
            for (ModuleType<?> type : extension.types()) {
                types.add(new ExtensionType<>(type));
            }
        }
        return List.copyOf(types);
    }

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
    static @Nullable ExtensionType<?> moduleType(String name) {
        return BY_NAME.get(name) instanceof ExtensionType<?> type ? type : null;
    }

    /** Returns the command families of all types, and the other commands of the extensions. */
    public static List<List<Command>> commands() {
        List<List<Command>> families = new ArrayList<>();
        for (DataType<?> type : ALL) {
            families.addAll(type.commands());
        }
        for (Extension extension : InstalledExtensions.all()) {
            families.add(extension.commands().stream().map(Command::of).toList());
        }
        return families;
    }

    /** Returns the lower-case names of the extensions' commands. */
    public static Set<String> moduleCommands() {
        return InstalledExtensions.all().stream()
                .flatMap(extension -> Stream.concat(
                        extension.commands().stream(),
                        extension.types().stream().flatMap(type -> type.commands().stream())))
                .map(ModuleCommand::name)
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

    /** Returns the names of the registered types, as TYPE reports them. */
    public static Set<String> names() {
        return Set.copyOf(BY_NAME.keySet());
    }

    /** Returns true if a registered type has this name, in any case. */
    public static boolean hasType(String name) {
        return BY_NAME.keySet().stream().anyMatch(name::equalsIgnoreCase);
    }

    public static boolean hasModuleType(String name) {
        return moduleType(name) != null;
    }
}
