package dev.vedette.search.document;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** Identifies values by the first 128 bits of their SHA-256. */
public final class Digest {

    private static final int BYTES = 16;

    private Digest() {}

    /** The digest also covers the boundaries between the lists and between their values. */
    public static byte[] of(Collection<List<byte[]>> lists) {
        MessageDigest digest = sha256();
        ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
        for (List<byte[]> values : lists) {
            digest.update(length.putInt(0, values.size()).array());
            for (byte[] value : values) {
                digest.update(length.putInt(0, value.length).array());
                digest.update(value);
            }
        }
        return Arrays.copyOf(digest.digest(), BYTES);
    }

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM must provide SHA-256", e);
        }
    }
}
