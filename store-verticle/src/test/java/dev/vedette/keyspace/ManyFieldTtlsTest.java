package dev.vedette.keyspace;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.syntax.ByteText;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a database stores, counts and finds its hashes with field TTLs, while its table grows and shrinks. */
class ManyFieldTtlsTest {

    private static final byte[] FIELD = ByteText.bytes("field");
    private static final byte[] OTHER = ByteText.bytes("other");
    private static final long NO_FIELD = 0;
    private static final long NO_TTL = -1;

    private final Keyspace keyspace = Keyspace.of(1, DataTypes::emptyPackable);
    private final Database database = keyspace.database(0);

    @BeforeEach
    void resetClock() {
        keyspace.setNowMillis(0);
    }

    @AfterEach
    void release() {
        keyspace.release();
    }

    @Test
    void aSmallHashStaysInItsCell() {
        byte[] key = key(1);
        set(key, FIELD, 1, 10);
        set(key, OTHER, 1, 20);
        keyspace.setNowMillis(10);
        completePass();
        assertInstanceOf(PackedString.class, database.peekRaw(key, 0, key.length));
        assertEquals(NO_FIELD, storedExpiry(key));
        assertTrue(database.dataBytes() < 64);
    }

    @Test
    void aReplicaHidesTheFieldsOfAPackedHashAndKeepsThem() {
        byte[] key = key(1);
        set(key, FIELD, 1, 10);
        set(key, OTHER, 1, 20);
        keyspace.setExpiryMode(ExpiryMode.HIDE);
        keyspace.setNowMillis(10);
        Value visible = Entries.value(requireNonNull(database.lookup(key, 0, key.length)));
        assertEquals(1, requireNonNull(visible).size());
        keyspace.setNowMillis(20);
        assertNull(database.lookup(key, 0, key.length));
        keyspace.writeBack();
        assertEquals(10, storedExpiry(key));
    }

    @Test
    void aFarExpiryInAPackedHashIsAFeature() {
        set(key(1), FIELD, 1, NO_TTL);
        set(key(1), FIELD, 1, ValueFeature.LOADABLE_FIELD_EXPIRY_MAX_MILLIS + 1);
        assertArrayEquals(key(1), database.keyWith(ValueFeature.FAR_FIELD_TTL, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 50, 4000})
    void activeExpiryAndTheCountFollowAModel(int keys) {
        Random random = new Random(keys);
        long[] times = new long[keys];
        for (long now = 1; now <= 60; now++) {
            keyspace.setNowMillis(now);
            // Writes continue between the slices of a pass.
            boolean complete = database.expireDue(System.nanoTime());
            for (int i = 0; now < 40 && i <= keys / 10; i++) {
                int number = random.nextInt(keys);
                times[number] = change(number, random);
            }
            if (!complete) {
                completePass();
            }
            keyspace.trim(System.nanoTime());
            for (int number = 0; number < keys; number++) {
                times[number] = times[number] == now ? NO_FIELD : times[number];
                assertEquals(times[number], storedExpiry(key(number)));
            }
            long withTtl = Arrays.stream(times).filter(time -> time > 0).count();
            assertEquals(withTtl, database.fieldTtlKeyCount());
            assertEquals(withTtl > 0, database.keyWith(ValueFeature.FIELD_TTL, now) != null);
        }
    }

    /** Changes a key at random, and returns the {@link #storedExpiry} to expect. */
    private long change(int number, Random random) {
        byte[] key = key(number);
        switch (random.nextInt(8)) {
            case 0 -> database.remove(key, 0, key.length);
            case 1 -> database.setString(key, 0, key.length, new byte[40], 0, random.nextInt(40), -1);
            default -> {
                if (number % 2 == 0) {
                    set(key, OTHER, number % 20 == 0 ? PackableValue.PACKED_BYTES_MAX : 1, NO_TTL);
                }
                long expireAt = random.nextInt(5) == 0 ? NO_TTL : keyspace.nowMillis() + 1 + random.nextInt(20);
                set(key, FIELD, 1, expireAt);
                return expireAt;
            }
        }
        return NO_FIELD;
    }

    private void set(byte[] key, byte[] field, int valueBytes, long expireAt) {
        Object entry = database.lookupForWrite(key, 0, key.length);
        HashValue hash = entry != null && Entries.value(entry) instanceof HashValue found ? found : new HashValue();
        if (hash.size() == 0) {
            database.put(key, 0, key.length, hash, -1);
        }
        hash.set(field, 0, field.length, new byte[valueBytes], 0, valueBytes, 128);
        if (expireAt != NO_TTL) {
            hash.setExpireAt(field, 0, field.length, expireAt);
            database.scheduleFieldExpiry(key, 0, key.length);
        }
        keyspace.writeBack();
    }

    /** Runs active expiry in the shortest possible slices. */
    private void completePass() {
        for (int slices = 0; !database.expireDue(System.nanoTime()); slices++) {
            assertTrue(slices < 10_000, "the pass does not end");
        }
    }

    private long storedExpiry(byte[] key) {
        Object entry = database.peekRaw(key, 0, key.length);
        return entry != null && Entries.value(entry) instanceof HashValue hash && hash.contains(FIELD, 0, FIELD.length)
                ? hash.expireAt(FIELD, 0, FIELD.length)
                : NO_FIELD;
    }

    private static byte[] key(int number) {
        return ByteText.bytes("key:" + number);
    }
}
