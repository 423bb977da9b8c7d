package dev.vedette.store.type;

import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.store.extension.OtherKeys;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbFormat;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Adapts the type of an extension to the store's commands and to the RDB format. */
record ExtensionType<V extends Value>(ModuleType<V> type) implements DataType<V> {

    @Override
    public String name() {
        return type.name();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of(type.commands().stream().map(Command::of).toList());
    }

    @Override
    public void write(V value, RdbWriter out) throws IOException {
        ModuleWriter fields = type.rdbType() == RdbFormat.TYPE_MODULE_2
                ? new ModuleWriter(out, name(), type.version(value))
                : new ModuleWriter(out, type.rdbType());
        type.writeFields(value, fields);
        fields.end();
    }

    @Override
    public boolean rewrite(byte[] key, V value, CommandWriter out) throws IOException {
        return type.rewrite(key, value, out);
    }

    @Override
    public V withoutReferences(V value) {
        return type.withoutReferences(value);
    }

    @Override
    public boolean redisCanCopy() {
        return type.redisCanCopy();
    }

    @Override
    public void beforeRename(V value, byte[] newKey, OtherKeys keys) {
        type.beforeRename(value, newKey, keys);
    }

    /** Reads a value with this type's name; see {@link ModuleType#readFields}. */
    Value read(ModuleReader in, Consumer<Value> attach) throws IOException {
        OpaqueLoader stored = new OpaqueLoader(name(), in.rdbType(), attach);
        in.captureTo(stored, stored::drain);
        Value value = type.readFields(in, attach);
        if (value == null) {
            in.skipRest();
            return stored.finish();
        }
        in.end();
        return value;
    }
}
