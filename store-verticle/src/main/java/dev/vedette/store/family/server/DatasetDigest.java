package dev.vedette.store.family.server;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.resp.RespEncoder;
import java.nio.charset.StandardCharsets;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes DEBUG DIGEST. Equal data gives the same digest on every node, including a real redis-server, regardless of
 * its order in memory.
 *
 * <p>The digest uses two SHA-1 operations. Unordered items (keys, members, pairs) are <em>added</em>: their SHA-1 is
 * XORed into the digest. Ordered items (a key and its value, a field and its value, list elements) are <em>mixed</em>:
 * they are added, and then the digest is replaced by its own SHA-1. The digest covers whether a key has a TTL but not
 * its value, and a stream's entries but not its groups. The digest of a module value differs from Redis's.
 */
final class DatasetDigest {

    private static final int BYTES = 20;
    private static final byte[] EXPIRES = "!!expire!!".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FIELD_EXPIRES = "!!hexpire!!".getBytes(StandardCharsets.US_ASCII);

    private final MessageDigest sha1;
    private final byte[] hash = new byte[BYTES];

    private final SortedMap<Integer, byte[]> databases = new TreeMap<>();

    DatasetDigest() {
        try {
            sha1 = MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-1 is not available in this JVM", e);
        }
    }

    /** Returns the digest of all databases, or 40 zeros if there are no keys. */
    static String of(Keyspace keyspace) {
        DatasetDigest digest = new DatasetDigest();
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            Database database = keyspace.database(i);
            database.forEach(entry -> digest.addEntry(database.number(), entry));
        }
        return digest.result();
    }

    /** Adds a key and its value. The order of the calls does not matter. */
    void addEntry(int database, Object entry) {
        byte[] one = new byte[BYTES];
        mix(one, Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry));
        mixEntry(one, entry);
        add(databases.computeIfAbsent(database, _ -> new byte[BYTES]), one, 0, BYTES);
    }

    /** Returns the digest of the added entries. */
    String result() {
        byte[] all = new byte[BYTES];
        databases.forEach((number, entries) -> {
            mixInt(all, number);
            xor(all, entries);
        });
        return HexFormat.of().formatHex(all);
    }

    /** Returns the digest of one value, without its key. */
    static String ofValue(Object entry) {
        byte[] one = new byte[BYTES];
        new DatasetDigest().mixEntry(one, entry);
        return HexFormat.of().formatHex(one);
    }

    /** Returns the digest of a missing key. */
    static String none() {
        return "0".repeat(2 * BYTES);
    }

    // ------------------------------------------------------------------ add and mix

    private void feed(Blob blob, int at, int length) {
        sha1.update(blob.view(at, length).asByteBuffer());
    }

    private void finish(byte[] into) {
        try {
            sha1.digest(into, 0, BYTES);
        } catch (DigestException e) {
            throw new IllegalStateException("SHA-1 digest did not fit in 20 bytes", e);
        }
    }

    /** Adds the item that was fed to {@link #sha1}. */
    private void addFed(byte[] to) {
        finish(hash);
        xor(to, hash);
    }

    private static void xor(byte[] to, byte[] from) {
        for (int i = 0; i < BYTES; i++) {
            to[i] ^= from[i];
        }
    }

    private void mixFed(byte[] to) {
        addFed(to);
        sha1.update(to);
        finish(to);
    }

    private void add(byte[] to, byte[] array, int offset, int length) {
        sha1.update(array, offset, length);
        addFed(to);
    }

    private void mix(byte[] to, byte[] array, int offset, int length) {
        sha1.update(array, offset, length);
        mixFed(to);
    }

    private void mix(byte[] to, Blob blob, int at, int length) {
        feed(blob, at, length);
        mixFed(to);
    }

    private void mix(byte[] to, byte[] bytes) {
        mix(to, bytes, 0, bytes.length);
    }

    private void mixInt(byte[] to, int value) {
        mix(to, new byte[] {(byte) (value >>> 24), (byte) (value >>> 16), (byte) (value >>> 8), (byte) value});
    }

    // ------------------------------------------------------------------ values

    private void mixEntry(byte[] to, Object entry) {
        mixInt(to, Entries.type(entry).code());
        Value value = Entries.value(entry);
        if (value == null) {
            mixString(to, entry);
        } else {
            value.digest(new Content(to));
        }
        if (Entries.expireAt(entry) >= 0) {
            add(to, EXPIRES, 0, EXPIRES.length);
        }
    }

    private void mixString(byte[] to, Object entry) {
        if (Entries.isInteger(entry)) {
            mix(to, Decimals.bytes(Entries.integer(entry)));
        } else {
            mix(to, Entries.stringArray(entry), Entries.stringOffset(entry), Entries.stringLength(entry));
        }
    }

    /** Adds one value's content to a digest. */
    private final class Content implements ValueDigest {
        private final byte[] to;
        private final byte[] one = new byte[BYTES];

        Content(byte[] to) {
            this.to = to;
        }

        @Override
        public Scope scope() {
            return Scope.ELEMENTS;
        }

        @Override
        public void ordered(byte[] array, int offset, int length) {
            mix(to, array, offset, length);
        }

        @Override
        public void ordered(Blob blob, int at, int length) {
            mix(to, blob, at, length);
        }

        @Override
        public void beginOrdered(long length) {}

        @Override
        public void part(byte[] array, int offset, int length) {
            sha1.update(array, offset, length);
        }

        @Override
        public void part(Blob blob, int at, int length) {
            feed(blob, at, length);
        }

        @Override
        public void endOrdered() {
            mixFed(to);
        }

        @Override
        public void member(Blob blob, int at, int length) {
            feed(blob, at, length);
            addFed(to);
        }

        @Override
        public void member(byte[] array, int offset, int length) {
            add(to, array, offset, length);
        }

        @Override
        public void member(byte[] array, int offset, int length, double score) {
            Arrays.fill(one, (byte) 0);
            mix(one, array, offset, length);
            addWithScore(score);
        }

        @Override
        public void member(Blob blob, int at, int length, double score) {
            Arrays.fill(one, (byte) 0);
            mix(one, blob, at, length);
            addWithScore(score);
        }

        private void addWithScore(double score) {
            mix(one, RespEncoder.doubleText(score).getBytes(StandardCharsets.US_ASCII));
            add(to, one, 0, BYTES);
        }

        @Override
        public void field(
                byte[] fields,
                int fieldOffset,
                int fieldLength,
                byte[] values,
                int valueOffset,
                int valueLength,
                long expireAtMillis) {
            Arrays.fill(one, (byte) 0);
            mix(one, fields, fieldOffset, fieldLength);
            mix(one, values, valueOffset, valueLength);
            addWithExpiry(expireAtMillis);
        }

        @Override
        public void field(
                Blob fields,
                int fieldAt,
                int fieldLength,
                Blob values,
                int valueAt,
                int valueLength,
                long expireAtMillis) {
            Arrays.fill(one, (byte) 0);
            mix(one, fields, fieldAt, fieldLength);
            mix(one, values, valueAt, valueLength);
            addWithExpiry(expireAtMillis);
        }

        private void addWithExpiry(long expireAtMillis) {
            if (expireAtMillis != -1) {
                add(one, FIELD_EXPIRES, 0, FIELD_EXPIRES.length);
            }
            add(to, one, 0, BYTES);
        }
    }
}
