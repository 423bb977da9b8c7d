package dev.vedette.array;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbFormat;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** The array type. */
final class ArrayType implements ModuleType<ArrayValue> {

    @Override
    public String name() {
        return ArrayValue.TYPE_NAME;
    }

    @Override
    public List<ModuleCommand> commands() {
        return ArrayCommands.FAMILY;
    }

    @Override
    public int rdbType() {
        return RdbFormat.TYPE_ARRAY;
    }

    @Override
    public int version() {
        return 0;
    }

    @Override
    public void writeFields(ArrayValue value, ModuleWriter out) throws IOException {
        ArrayFormat.write(value, out);
    }

    @Override
    public Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException {
        return ArrayFormat.read(in, attach);
    }

    @Override
    public boolean rewrite(byte[] key, ArrayValue value, CommandWriter out) throws IOException {
        return ArrayFormat.rewrite(key, value, out);
    }
}
