package dev.vedette.tools.backup;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.tools.host.KeyState;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Hashes one list, set, hash or sorted set element by element, from a file or a server. A set or hash needs memory for one hash per element. */
final class ElementDigest extends RdbScan {

    private final HashStream64 ordered = Hashing.komihash5_0().hashStream();
    private final HashStream64 one = Hashing.komihash5_0().hashStream();

    /** Kept until the end, because SSCAN and HSCAN may return an element twice. */
    private final LongStream.Builder scanned = LongStream.builder();

    private final long horizonMillis;
    private long unordered;
    private String type = KeyState.MISSING.type();

    /** Creates a digest that omits the hash fields that expire before this Unix time. */
    ElementDigest(long horizonMillis) {
        this.horizonMillis = horizonMillis;
    }

    @Override
    public void element(byte[] element) {
        type = "list";
        ordered.putByteArray(element);
    }

    @Override
    public void member(byte[] member) {
        type = "set";
        scanned.add(one.reset().putByteArray(member).getAsLong());
    }

    @Override
    public void member(byte[] member, double score) {
        type = "zset";
        // Adding zero turns -0 into 0, as the compact encodings do.
        unordered += one.reset().putByteArray(member).putDouble(score + 0.0).getAsLong();
    }

    @Override
    public void field(byte[] field, byte[] value) {
        field(field, value, -1);
    }

    @Override
    public void field(byte[] field, byte[] value, long expireAtMillis) {
        if (expireAtMillis == -1 || expireAtMillis >= horizonMillis) {
            type = "hash";
            scanned.add(one.reset()
                    .putByteArray(field)
                    .putByteArray(value)
                    .putLong(expireAtMillis)
                    .getAsLong());
        }
    }

    /** Returns the state of a key with these elements. Call it once. */
    KeyState finish(long expireAtMillis) {
        long[] hashes = scanned.build().toArray();
        Arrays.sort(hashes);
        for (int i = 0; i < hashes.length; i++) {
            unordered += i > 0 && hashes[i] == hashes[i - 1] ? 0 : hashes[i];
        }
        KeyState state = new KeyState(type, ordered.putLong(unordered).getAsLong(), expireAtMillis);
        return state.exists() ? state : KeyState.MISSING;
    }
}
