package dev.vedette.store.persistence.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.DumpLoader.Outcome;
import dev.vedette.store.persistence.snapshot.DumpLoader.Purpose;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.type.list.ListValue;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every dump that passes the check must load, because the old data is dropped after the check. */
class DumpCheckTest {

    private static final MemoryBounds UNBOUNDED = new MemoryBounds(Long.MAX_VALUE, Long.MAX_VALUE);
    private static final int SAMPLES = 40;
    private static final int DAMAGES = 50;

    @TempDir
    Path folder;

    private final TestSnapshotEnvironment test = new TestSnapshotEnvironment();
    private ServerConfig config;

    @BeforeEach
    void setUp() throws Exception {
        config = ServerConfig.of(folder);
    }

    private @Nullable Outcome check(byte[] dump, MemoryBounds bounds) {
        DumpReading reading = new DumpReading(Purpose.FULL_SYNC, true, test.environment.log());
        DumpCheck check = new DumpCheck(config, bounds, reading, test.environment.log());
        Outcome failure = reading.stream(RdbSource.of(dump), check);
        return failure == null && check.isUnsure() ? reading.stream(RdbSource.of(dump), check.again()) : failure;
    }

    private void load(byte[] dump) throws IOException {
        KeyspaceBuilder builder = new KeyspaceBuilder(
                config, KeyspaceBuilder.Expired.KEEP, false, test.nowMillis, test.environment.log());
        try {
            new RdbReader(RdbSource.of(dump), false).read(builder);
            builder.settle();
        } finally {
            builder.keyspace().release();
        }
    }

    @Test
    void everyKindOfUnloadableDumpIsRefused() throws Exception {
        for (Map.Entry<String, byte[]> each : UnloadableDumps.all().entrySet()) {
            assertInstanceOf(Outcome.Failed.class, check(each.getValue(), UNBOUNDED), each.getKey());
        }
        assertTrue(test.logged("RDB has duplicated key 'same' in DB 0"));
    }

    /** Returns a dump with a few keys of each type, but no long strings, whose corruption would be undetectable. */
    private byte[] sample(long seed, String... configuration) throws Exception {
        Keyspace keyspace = Keyspace.of(16);
        keyspace.setNowMillis(test.nowMillis);
        Mutations mutations = new Mutations(keyspace, new Random(seed), 5);
        for (int i = 0; i < 60; i++) {
            mutations.change();
        }
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            for (int key = 0; key < 5; key++) {
                keyspace.database(i).remove(new byte[] {'b', (byte) ('0' + key)}, 0, 2);
            }
        }
        ServerConfig saved = ServerConfig.of(folder, configuration);
        assertTrue(new Saving(keyspace, saved, new PersistenceState(), test.environment, () -> null).save());
        return Files.readAllBytes(folder.resolve("dump.rdb"));
    }

    @Test
    void whateverIsDamagedIsRefusedOrCanBeLoaded() throws Exception {
        int refused = 0;
        for (long seed = 0; seed < SAMPLES; seed++) {
            byte[] whole = sample(seed, "rdbchecksum no", "rdbcompression no");
            assertNull(check(whole, UNBOUNDED));
            Random random = new Random(seed);
            for (int i = 0; i < DAMAGES; i++) {
                byte[] damaged = whole.clone();
                int at = random.nextInt(whole.length);
                damaged[at] = (byte) random.nextInt(256);
                if (check(damaged, UNBOUNDED) != null) {
                    refused++;
                    continue;
                }
                try {
                    load(damaged);
                } catch (IOException bad) {
                    throw new AssertionError("seed " + seed + ": let through with another byte " + at, bad);
                }
            }
        }
        assertTrue(refused > SAMPLES * DAMAGES / 20, "refused " + refused);
    }

    @Test
    void aLargeCollectionIsCheckedWithoutBeingBuilt() throws Exception {
        assertNull(check(UnloadableDumps.largeSet(100_000, -1), UNBOUNDED));
        assertInstanceOf(Outcome.Failed.class, check(UnloadableDumps.largeSet(100_000, 7), UNBOUNDED));
    }

    @Test
    void whatCannotFitIntoMemoryIsRefused() throws Exception {
        assertNull(check(sample(5), new MemoryBounds(50, Long.MAX_VALUE)), "small collections take no heap");
        Keyspace keyspace = Keyspace.of(1);
        ListValue large = new ListValue(-2);
        large.pushLast(new byte[5000], 0, 5000);
        keyspace.database(0).put(new byte[1], 0, 1, large, -1);
        assertTrue(new Saving(keyspace, ServerConfig.of(folder), new PersistenceState(), test.environment, () -> null)
                .save());
        byte[] whole = Files.readAllBytes(folder.resolve("dump.rdb"));
        assertNull(check(whole, new MemoryBounds(1000, Long.MAX_VALUE)), "the content is off-heap");
        assertEquals(
                new Outcome.Failed(
                        "Not enough memory for the data set: it needs more than the 0 MB of Java heap that this"
                                + " server can have"),
                check(whole, new MemoryBounds(50, Long.MAX_VALUE)));
        assertInstanceOf(Outcome.Failed.class, check(whole, new MemoryBounds(Long.MAX_VALUE, 1000)));
    }

    @Test
    void severalPassesFindADuplicateInAnyPartition() throws Exception {
        int keys = 100;
        for (int last = 0; last <= keys; last++) {
            Path dump = folder.resolve("keys.rdb");
            try (OutputStream out = Files.newOutputStream(dump)) {
                out.write("REDIS0009".getBytes(StandardCharsets.US_ASCII));
                for (int key = 0; key <= keys; key++) {
                    // A string with a one-byte key and a one-byte value.
                    out.write(new byte[] {0, 1, (byte) (key == keys ? last : key), 1, 'v'});
                }
                out.write(new byte[] {(byte) 0xff, 0, 0, 0, 0, 0, 0, 0, 0});
            }
            try (FileChannel file = FileChannel.open(dump)) {
                assertEquals(last < keys, DumpVerifier.verify(file, 10_000_000, config) != null, "key " + last);
            }
        }
    }
}
