package dev.vedette.launcher.toolhost;

import dev.vedette.keyspace.ContentDigest;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.ValueInspector;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.RdbMeta;
import java.io.IOException;
import java.nio.file.Path;

/** Hashes a module value with its own data type's digest. Not thread-safe. */
final class ModuleDigest extends ValueInspector implements ServerEngine.ModuleHasher {

    private long digest;

    ModuleDigest() {
        super(ServerConfig.defaults(Path.of("")));
    }

    @Override
    public long of(byte[] key, RdbMeta meta, ModuleReader fields) throws IOException {
        if (fields.typeName().equals(VectorSetDigest.TYPE) && fields.version() == 0) {
            return VectorSetDigest.of(fields);
        }
        module(key, fields.typeName());
        moduleValue(key, meta, fields);
        return digest;
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) {
        throw new IllegalStateException("not a module value");
    }

    @Override
    protected void inspect(byte[] key, RdbMeta meta, Value value) {
        digest = ContentDigest.portable(value);
    }
}
