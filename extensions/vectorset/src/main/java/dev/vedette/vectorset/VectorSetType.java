package dev.vedette.vectorset;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.vectorset.set.VectorSet;
import dev.vedette.vectorset.set.VectorSetFormat;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The vector set type. */
final class VectorSetType implements ModuleType<VectorSet> {

    @Override
    public String name() {
        return VectorSet.TYPE_NAME;
    }

    @Override
    public List<ModuleCommand> commands() {
        return VectorSetCommands.FAMILY;
    }

    @Override
    public boolean redisCanCopy() {
        return false;
    }

    @Override
    public int version() {
        return 0;
    }

    @Override
    public void writeFields(VectorSet value, ModuleWriter out) throws IOException {
        VectorSetFormat.write(value, out);
    }

    @Override
    public @Nullable Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException {
        return in.version() == 0 ? VectorSetFormat.read(in, attach) : null;
    }
}
