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

    private Entropy() {}

    /** So many new bytes. Any thread. */
    public static byte[] bytes(int count) {
        return bytes(count, "/dev/urandom");
    }

    static byte[] bytes(int count, String device) {
        byte[] bytes = new byte[count];
        if (!read(device, bytes)) {
            new SecureRandom().nextBytes(bytes);
        }
        return bytes;
    }

    private static boolean read(String device, byte[] bytes) {
        try (InputStream in = new FileInputStream(device)) {
            return in.readNBytes(bytes, 0, bytes.length) == bytes.length;
        } catch (IOException noDeviceOrDescriptor) {
            return false;
        }
    }
}
