package dev.vedette.launcher.toolhost;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.wire.rdb.ModuleReader;
import java.io.IOException;

/** Hashes a vector set of Redis without its search graph, and without the order of its elements, which each load changes. */
final class VectorSetDigest {

    static final String TYPE = "vectorset";

    private static final long INT8 = 1;
    private static final long HAS_PROJECTION = 1;
    private static final long HAS_ATTRIBUTES = 2;

    private VectorSetDigest() {}

    static long of(ModuleReader fields) throws IOException {
        fields.commit();
        HashStream64 hash = Hashing.komihash5_0().hashStream();
        long dimensions = fields.unsigned();
        long elements = fields.unsigned();
        long settings = fields.unsigned();
        long flags = fields.unsigned();
        if ((flags & HAS_PROJECTION) != 0) {
            hash.putLong(fields.unsigned()).putByteArray(fields.string());
        }
        long sum = hash.putLong(dimensions).putLong(settings).getAsLong();
        for (long i = 0; i < elements; i++) {
            byte[] name = fields.string();
            byte[] attributes = (flags & HAS_ATTRIBUTES) != 0 ? fields.string() : new byte[0];
            byte[] vector = fields.string();
            // The vector's scale is the last number, after the links of the graph.
            long scale = 0;
            for (long numbers = fields.unsigned(); numbers > 0; numbers--) {
                scale = fields.unsigned();
            }
            sum += hash.reset()
                    .putByteArray(name)
                    .putByteArray(attributes)
                    .putByteArray(vector)
                    .putLong(
                            (settings & 0xff) == INT8
                                    ? scale
                                    : (int) scale) // Other quantizations leave arbitrary bits in the high half.
                    .getAsLong();
        }
        fields.end();
        return sum;
    }
}
