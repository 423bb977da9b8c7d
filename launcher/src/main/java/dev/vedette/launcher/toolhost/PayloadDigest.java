package dev.vedette.launcher.toolhost;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.keyspace.ContentDigest;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.ValueInspector;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.host.KeyState;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.RdbMeta;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/** Hashes the content of DUMP payloads, which different servers encode differently. Not thread-safe. */
final class PayloadDigest extends ValueInspector implements ServerEngine.PayloadHasher {

    private static final byte[] HYPERLOGLOG = ByteText.bytes("HYLL");
    private static final int CACHED_COUNT_FROM = 8;
    private static final int CACHED_COUNT_TO = 16;

    private long expireAtMillis;
    private KeyState state = KeyState.MISSING;

    PayloadDigest() {
        super(ServerConfig.defaults(Path.of("")));
    }

    @Override
    public KeyState of(byte[] payload, long keyExpireAtMillis) throws IOException {
        expireAtMillis = keyExpireAtMillis;
        // An empty collection is never inspected.
        state = KeyState.MISSING;
        DumpPayload.read(payload, false, this);
        return state;
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) {
        if (value.length >= CACHED_COUNT_TO && Arrays.mismatch(value, HYPERLOGLOG) == HYPERLOGLOG.length) {
            // PFCOUNT on a Redis replica stores its result in the value.
            Arrays.fill(value, CACHED_COUNT_FROM, CACHED_COUNT_TO, (byte) 0);
        }
        state = new KeyState("string", Hashing.komihash5_0().hashBytesToLong(value), expireAtMillis);
    }

    @Override
    public void moduleValue(byte[] key, RdbMeta meta, ModuleReader fields) throws IOException {
        if (fields.typeName().equals(VectorSetDigest.TYPE) && fields.version() == 0) {
            state = new KeyState(VectorSetDigest.TYPE, VectorSetDigest.of(fields), expireAtMillis);
        } else {
            super.moduleValue(key, meta, fields);
        }
    }

    @Override
    protected void inspect(byte[] key, RdbMeta meta, Value value) {
        // A payload includes expired fields that its server has not deleted yet.
        boolean emptied = !value.expireFields(System.currentTimeMillis(), Integer.MAX_VALUE)
                        .isEmpty()
                && value.size() == 0;
        state = emptied
                ? KeyState.MISSING
                : new KeyState(value.typeName(), ContentDigest.portable(value), expireAtMillis);
    }
}
