package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The base class of the probabilistic types. Each one reads and writes one encoding version. */
public abstract class SketchType implements ModuleType<SketchValue> {

    /** Like {@link #readFields}, for a value of the supported version. A lambda delays loading the value's class. */
    protected interface Reader {
        @Nullable
        Value read(ModuleReader in, SketchLoader loader) throws IOException;
    }

    private final String name;
    private final int version;
    private final List<ModuleCommand> family;
    private final Reader reader;

    protected SketchType(String name, int version, List<ModuleCommand> family, Reader reader) {
        this.name = name;
        this.version = version;
        this.family = family;
        this.reader = reader;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final boolean redisCanCopy() {
        return false;
    }

    @Override
    public final int version() {
        return version;
    }

    @Override
    public final List<ModuleCommand> commands() {
        return family;
    }

    @Override
    public final void writeFields(SketchValue value, ModuleWriter out) throws IOException {
        value.write(out);
    }

    @Override
    public final @Nullable Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException {
        return in.version() == version ? reader.read(in, new SketchLoader(in, attach)) : null;
    }
}
