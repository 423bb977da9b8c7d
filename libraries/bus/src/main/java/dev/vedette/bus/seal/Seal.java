package dev.vedette.bus.seal;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and authenticates ("seals") this process's records, and decrypts and verifies ("opens") those of other
 * members. The package documentation describes the format.
 */
public final class Seal {

    private static final byte[] MAGIC = "VDS1".getBytes(StandardCharsets.US_ASCII);
    private static final int ID_BYTES = 8;
    private static final int SENDER_BYTES = 16;
    private static final int HEAD_BYTES = MAGIC.length + ID_BYTES + SENDER_BYTES + Long.BYTES + 1;
    private static final int NAME_BYTES_MAX = 100;
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int KEY_BYTES = 32;

    /** The size limit of the derived-key cache; enough for all purposes of a few hundred processes. */
    private static final int KEYS_MAX = 2048;

    private static final Pattern UNPRINTABLE = Pattern.compile("[^A-Za-z0-9.:%_\\[\\]-]");
    private static final String PURPOSE_OF_ID = "vedette secret id";

    /** A secret's key material, and the ID that identifies the secret in a record's header. */
    private record Secret(SecretKey material, Buffer id) {}

    private record KeyOf(int secret, String sender, String purpose) {}

    private final List<Secret> secrets;
    private final byte[] self = new byte[SENDER_BYTES];
    private final byte[] name;
    private final AtomicLong next = new AtomicLong();
    private final Map<KeyOf, SecretKey> keys = new ConcurrentHashMap<>();

    /**
     * Creates a sender with a new random ID.
     *
     * @param name identifies this process to operators; it is sent unencrypted
     */
    public Seal(MemberSecret secret, String name) {
        this.secrets = secret.bytes().stream().map(Seal::secret).toList();
        this.name = printable(name).getBytes(StandardCharsets.US_ASCII);
        new SecureRandom().nextBytes(self);
    }

    private static Secret secret(byte[] bytes) {
        SecretKey material = new SecretKeySpec(bytes, "Generic");
        byte[] id = derive(material, new byte[0], PURPOSE_OF_ID).getEncoded();
        return new Secret(material, Buffer.buffer(id).getBuffer(0, ID_BYTES));
    }

    /** An encrypted record and its sequence number. */
    public record Sealed(long number, Buffer bytes) {}

    /** Returns this sender's ID, as receivers see it in {@link Opened.Content#sender}. */
    public String self() {
        return HexFormat.of().formatHex(self);
    }

    /** Returns the sequence number of the next record. */
    public long next() {
        return next.get();
    }

    /**
     * Encrypts and authenticates a record.
     *
     * @param purpose the kind of record; each purpose has its own key
     * @param place the destination, such as a bus address or map key; verification fails for any other destination
     */
    public Sealed seal(String purpose, String place, Buffer content) {
        long number = next.getAndIncrement();
        ByteBuffer sealed = ByteBuffer.allocate(HEAD_BYTES + name.length + content.length() + TAG_BYTES)
                .put(MAGIC)
                .put(secrets.getFirst().id().getBytes())
                .put(self)
                .putLong(number)
                .put((byte) name.length)
                .put(name);
        SecretKey key = keys.computeIfAbsent(
                new KeyOf(0, self(), purpose),
                wanted -> derive(secrets.getFirst().material(), self, purpose));
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, key, number, sealed.array(), sealed.position(), purpose, place);
            cipher.doFinal(ByteBuffer.wrap(content.getBytes()), sealed);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // Every JDK has AES-GCM.
        }
        return new Sealed(number, Buffer.buffer(sealed.array()));
    }

    /** Returns true if the bytes start with the header of an encrypted record. Does not verify them. */
    public static boolean isSealed(Buffer bytes) {
        if (bytes.length() < HEAD_BYTES) {
            return false;
        }
        for (int i = 0; i < MAGIC.length; i++) {
            if (bytes.getByte(i) != MAGIC[i]) {
                return false;
            }
        }
        return true;
    }

    /** Returns the sender's claimed name. It is not authenticated, but is sanitized for logging. */
    public static String from(Buffer sealed) {
        if (!isSealed(sealed)) {
            return printable(sealed.getString(0, Math.min(sealed.length(), NAME_BYTES_MAX), "ISO-8859-1"));
        }
        int start = HEAD_BYTES;
        int end = Math.min(start + sealed.getUnsignedByte(start - 1), sealed.length());
        return printable(sealed.getString(start, end, "ISO-8859-1"));
    }

    private static String printable(String name) {
        String safe = UNPRINTABLE.matcher(name).replaceAll("?");
        return safe.substring(0, Math.min(safe.length(), NAME_BYTES_MAX));
    }

    /** Decrypts and verifies a record. The purpose and destination must equal those given to {@link #seal}. */
    public Opened open(String purpose, String place, Buffer sealed) {
        if (!isSealed(sealed)) {
            return new Opened.Refused(RejectionReason.UNSEALED, from(sealed));
        }
        int secret = secretOf(sealed);
        if (secret < 0) {
            return new Opened.Refused(RejectionReason.OTHER_SECRET, from(sealed));
        }
        String from = from(sealed);
        Opened.Content content = open(secret, purpose, place, from, sealed.getBytes());
        return content == null ? new Opened.Refused(RejectionReason.ALTERED, from) : content;
    }

    private int secretOf(Buffer sealed) {
        Buffer id = sealed.getBuffer(MAGIC.length, MAGIC.length + ID_BYTES);
        for (int i = 0; i < secrets.size(); i++) {
            if (secrets.get(i).id().equals(id)) {
                return i;
            }
        }
        return -1;
    }

    private Opened.@Nullable Content open(int secret, String purpose, String place, String from, byte[] sealed) {
        int start = HEAD_BYTES + (sealed[HEAD_BYTES - 1] & 0xff);
        if (start + TAG_BYTES > sealed.length) {
            return null;
        }
        ByteBuffer head = ByteBuffer.wrap(sealed).position(MAGIC.length + ID_BYTES);
        byte[] sender = new byte[SENDER_BYTES];
        head.get(sender);
        long number = head.getLong();
        KeyOf wanted = new KeyOf(secret, HexFormat.of().formatHex(sender), purpose);
        SecretKey known = keys.get(wanted);
        SecretKey key = known == null ? derive(secrets.get(secret).material(), sender, purpose) : known;
        byte[] content;
        try {
            content = cipher(Cipher.DECRYPT_MODE, key, number, sealed, start, purpose, place)
                    .doFinal(sealed, start, sealed.length - start);
        } catch (AEADBadTagException altered) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        if (known == null) {
            // Cache the key only after verification, so that a peer without the secret cannot fill the cache.
            if (keys.size() >= KEYS_MAX) {
                keys.clear();
            }
            keys.put(wanted, key);
        }
        return new Opened.Content(wanted.sender(), number, from, Buffer.buffer(content));
    }

    private static Cipher cipher(
            int mode, SecretKey key, long number, byte[] record, int headBytes, String purpose, String place)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .putLong(NONCE_BYTES - Long.BYTES, number)
                .array();
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(record, 0, headBytes);
        cipher.updateAAD((purpose + "\0" + place).getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static SecretKey derive(SecretKey material, byte[] salt, String purpose) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            "AES",
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(material)
                                    .addSalt(salt)
                                    .thenExpand(purpose.getBytes(StandardCharsets.UTF_8), KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // Every JDK since 25 has HKDF.
        }
    }
}
