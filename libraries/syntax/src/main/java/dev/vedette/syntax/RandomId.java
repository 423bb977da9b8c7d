package dev.vedette.syntax;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates run IDs, replication IDs and EOF marks. Thread-safe. */
public final class RandomId {

    private static final SecureRandom RANDOM = new SecureRandom();

    private RandomId() {}

    /** Returns 40 unpredictable hexadecimal digits. */
    public static String next() {
        byte[] id = new byte[20];
        RANDOM.nextBytes(id);
        return HexFormat.of().formatHex(id);
    }
}
