package dev.vedette.json;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** JSON documents, with the type name and RDB form of Redis's JSON module. */
final class JsonType implements ModuleType<JsonValue> {

    static final String NAME = "ReJSON-RL";
    static final int TEXT_VERSION = 3;
    static final int CBOR_VERSION = 4;

    @Override
    public String name() {
        return NAME;
    }

    /** Redis 8 and Valkey both load this version. */
    @Override
    public int version() {
        return TEXT_VERSION;
    }

    @Override
    public List<ModuleCommand> commands() {
        return JsonCommands.FAMILY;
    }

    @Override
    public void writeFields(JsonValue value, ModuleWriter out) throws IOException {
        StoredForm.write(value, out);
    }

    @Override
    public @Nullable Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException {
        return StoredForm.read(in, attach);
    }

    @Override
    public boolean rewrite(byte[] key, JsonValue value, CommandWriter out) throws IOException {
        return DocumentRewriter.rewrite(key, value, out);
    }
}
