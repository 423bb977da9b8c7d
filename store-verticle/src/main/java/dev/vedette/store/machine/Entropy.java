package dev.vedette.store.machine;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;

/**
 * Bytes that nobody can guess, for seeds and ids. They come from the kernel, as those of {@link SecureRandom} do, whose
 * security providers would add some 20 ms to a start.
 */
public final class Entropy {

    /** Stays open: a promotion needs an id also when clients have taken all descriptors. */
    private static final InputStream DEVICE = open("/dev/urandom");

    private Entropy() {}

    /** So many new bytes. Any thread. */
    public static byte[] bytes(int count) {
        return bytes(count, DEVICE);
    }

    static byte[] bytes(int count, InputStream device) {
        byte[] bytes = new byte[count];
        if (!read(device, bytes)) {
            new SecureRandom().nextBytes(bytes);
        }
        return bytes;
    }

    static InputStream open(String device) {
        try {
            return new FileInputStream(device);
        } catch (IOException none) {
            return InputStream.nullInputStream();
        }
    }

    private static boolean read(InputStream device, byte[] bytes) {
        try {
            return device.readNBytes(bytes, 0, bytes.length) == bytes.length;
        } catch (IOException unreadable) {
            return false;
        }
    }
}
