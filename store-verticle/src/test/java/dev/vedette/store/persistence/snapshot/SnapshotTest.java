package dev.vedette.store.persistence.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToReplication.SnapshotChunk;
import dev.vedette.bus.local.ToReplication.SnapshotDone;
import dev.vedette.bus.local.ToStore.SnapshotCancel;
import dev.vedette.bus.local.ToStore.SnapshotCredit;
import dev.vedette.bus.local.ToStore.SnapshotRequest;
import dev.vedette.bus.local.ToStore.SnapshotTarget;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.DumpLoader.Outcome;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.type.DataTypes;
import dev.vedette.testkit.Round;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A snapshot has the keyspace as of the snapshot point, despite concurrent changes. */
class SnapshotTest {

    private static final String REPLID = "0123456789012345678901234567890123456789";

    private static final int LARGE_BYTES = 100_000;

    @TempDir
    Path folder;

    private final TestSnapshotEnvironment test = new TestSnapshotEnvironment();
    private final PersistenceState state = new PersistenceState();
    private final List<ToReplication> sent = new ArrayList<>();
    private Keyspace keyspace;
    private ServerConfig config;
    private Saving saving;
    private Snapshots snapshots;

    @BeforeEach
    void setUp() throws Exception {
        config = ServerConfig.of(folder);
        keyspace = Keyspace.of(16, DataTypes::emptyPackable);
        keyspace.setNowMillis(test.nowMillis);
        saving = new Saving(keyspace, config, state, test.environment, () -> null);
        snapshots = new Snapshots(keyspace, config, state, test.environment, saving, sent::add);
    }

    private void request(long id, SnapshotTarget target, long credit) {
        request(id, target, SnapshotContents.ALL, credit);
    }

    private void request(long id, SnapshotTarget target, SnapshotContents contents, long credit) {
        snapshots.request(
                new SnapshotRequest(id, target, contents, credit),
                () -> new Snapshots.Cut(StreamIdentity.fresh(REPLID, 1000 + id), 3, false),
                identity -> assertEquals(1000 + id, identity.offset()));
    }

    @AfterEach
    void releaseChunks() {
        for (ToReplication record : sent) {
            if (record instanceof SnapshotChunk chunk) {
                chunk.bytes().release();
            }
        }
    }

    private boolean isDone(long id) {
        return sent.stream().anyMatch(record -> record instanceof SnapshotDone done && done.snapshotId() == id);
    }

    /** Waits for the snapshot to finish, and asserts that it succeeded. */
    private SnapshotDone done(long id) {
        test.until(() -> isDone(id));
        SnapshotDone done = sent.stream()
                .filter(record -> record instanceof SnapshotDone one && one.snapshotId() == id)
                .map(SnapshotDone.class::cast)
                .findFirst()
                .orElseThrow();
        assertNull(done.error());
        return done;
    }

    private byte[] chunks(long id) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ToReplication record : List.copyOf(sent)) {
            if (record instanceof SnapshotChunk chunk && chunk.snapshotId() == id) {
                all.writeBytes(ByteBufUtil.getBytes(chunk.bytes()));
            }
        }
        return all.toByteArray();
    }

    private LoadedDump load(byte[] dump) {
        List<Outcome> outcomes = new ArrayList<>();
        new DumpLoader(config, new PersistenceState(), test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS)
                .source(RdbSource.of(dump), DumpLoader.Purpose.FULL_SYNC, outcomes::add);
        test.until(() -> !outcomes.isEmpty());
        return assertInstanceOf(Outcome.Loaded.class, outcomes.getFirst(), test.lines::toString)
                .dump();
    }

    static List<Long> seeds() {
        return Round.choose(List.of(1L, 2L, 3L, 4L), List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void isTheKeyspaceAtTheCutWhileEverythingChanges(long seed) throws Exception {
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        Mutations mutations = new Mutations(keyspace, random, seed % 4 == 0 ? 3 : seed % 3 == 0 ? 20 : 3000);
        if (seed % 4 == 0) {
            mutations.includeLargeValues();
        }
        for (int i = 0; i < 20_000; i++) {
            mutations.change();
        }
        Map<Long, Map<String, String>> expected = new HashMap<>();
        assertTrue(keyspace.allocatedBlobBytes() > 0, "some values are off-heap");
        Map<Long, Long> granted = new HashMap<>();
        for (long id = 1; id <= 4; id++) {
            expected.put(id, Contents.of(keyspace));
            boolean stream = id != 2;
            request(id, stream ? SnapshotTarget.STREAM : SnapshotTarget.FILE, 100);
            granted.put(id, 100L);
            for (int i = 0; i < 5000; i++) {
                mutations.change();
                if (random.nextInt(50) == 0) {
                    test.turn();
                }
                if (random.nextInt(20) == 0) {
                    long to = 1 + random.nextLong(id);
                    snapshots.credit(new SnapshotCredit(to, 5000));
                    granted.merge(to, 5000L, Long::sum);
                }
            }
            if (stream) {
                assertTrue(chunks(id).length <= granted.get(id), "more was sent than granted");
            }
        }
        for (long id = 1; id <= 4; id++) {
            snapshots.credit(new SnapshotCredit(id, 1L << 40));
        }
        for (long id = 1; id <= 4; id++) {
            SnapshotDone done = done(id);
            byte[] dump = id == 2 ? Files.readAllBytes(Path.of(String.valueOf(done.path()))) : chunks(id);
            LoadedDump loaded = load(dump);
            assertEquals(expected.get(id), Contents.of(loaded.keyspace()));
            assertEquals(new ReplicationPoint(REPLID, 1000 + id, 3, false), loaded.point());
            assertNoLeak(loaded.keyspace());
        }
        assertFalse(keyspace.isSnapshotActive());
        assertFalse(snapshots.isActive());
        assertNoLeak(keyspace);
    }

    private static void assertNoLeak(Keyspace released) {
        released.release();
        assertEquals(0, released.allocatedBlobBytes());
    }

    private long blobBytesAfterReclaiming() {
        while (keyspace.defragment(System.nanoTime())) {}
        return keyspace.allocatedBlobBytes();
    }

    /** Stores incompressible strings under one-byte keys. */
    private void setLarge(int from, int to) {
        byte[] bytes = new byte[LARGE_BYTES];
        new Random(from).nextBytes(bytes);
        for (int i = from; i < to; i++) {
            keyspace.database(0).setString(new byte[] {(byte) i}, 0, 1, bytes, 0, bytes.length, -1);
            keyspace.writeBack();
        }
    }

    @Test
    void replacedValuesAreWrittenAndFreedFirst() {
        setLarge(0, 100);
        Map<String, String> expected = Contents.of(keyspace);
        request(1, SnapshotTarget.STREAM, 10);
        setLarge(90, 100);
        assertEquals(110L * LARGE_BYTES, blobBytesAfterReclaiming());

        snapshots.credit(new SnapshotCredit(1, 12L * LARGE_BYTES));
        test.until(() -> chunks(1).length >= 12 * LARGE_BYTES);
        assertEquals(100L * LARGE_BYTES, blobBytesAfterReclaiming());

        snapshots.credit(new SnapshotCredit(1, 1L << 40));
        done(1);
        assertEquals(expected, Contents.of(load(chunks(1)).keyspace()));
    }

    @Test
    void aCancelledSnapshotUnpinsItsValuesWhileAnotherRuns() {
        setLarge(0, 10);
        request(1, SnapshotTarget.STREAM, 10);
        setLarge(0, 10);
        request(2, SnapshotTarget.STREAM, 10);
        assertEquals(20L * LARGE_BYTES, blobBytesAfterReclaiming());
        snapshots.cancel(new SnapshotCancel(1));
        test.until(() -> blobBytesAfterReclaiming() == 10L * LARGE_BYTES);
        snapshots.credit(new SnapshotCredit(2, 1L << 40));
        done(2);
        assertNoLeak(keyspace);
    }

    @Test
    void anAbortFreesOldValuesAndNotifiesReplicasButIsNoDiskFailure() throws Exception {
        config.set(List.of("rdb-key-save-delay", "60000000"), true, false);
        setLarge(0, 10);
        request(1, SnapshotTarget.STREAM, 10);
        assertTrue(saving.saveInBackground());
        setLarge(0, 10);
        keyspace.abortSnapshots();
        test.until(() -> !keyspace.isSnapshotActive());
        assertEquals(10L * LARGE_BYTES, blobBytesAfterReclaiming());
        assertTrue(sent.contains(new SnapshotDone(1, new Snapshot.AbortedException().getMessage(), null)));
        assertFalse(state.bgsave.hasFailed());
    }

    @Test
    void aLoadThatBreaksOffInsideALargeValueLeavesNoMemory() {
        Mutations mutations = new Mutations(keyspace, new Random(1), 1);
        mutations.includeLargeValues();
        for (int i = 0; i < 3000; i++) {
            mutations.change();
        }
        request(1, SnapshotTarget.STREAM, 1L << 40);
        done(1);
        byte[] dump = chunks(1);
        for (int length = dump.length / 4; length < dump.length; length += dump.length / 20) {
            KeyspaceBuilder builder = new KeyspaceBuilder(
                    config, KeyspaceBuilder.Expired.KEEP, false, test.nowMillis, test.environment.log());
            RdbReader reader = new RdbReader(RdbSource.of(dump, 0, length));
            assertThrows(RdbFormatException.class, () -> reader.read(builder));
            assertTrue(builder.keyspace().allocatedBlobBytes() > 0);
            assertNoLeak(builder.keyspace());
        }
    }

    @Test
    void aRewrittenCommandEndsAfterALargeElement() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataSetCommands out =
                new DataSetCommands(DumpStyle.now(config, state, keyspace, test.environment, null, true), bytes::write);
        out.beginElements("HMSET", new byte[] {'k'}, 4, 2);
        for (int length : new int[] {1, LARGE_BYTES, LARGE_BYTES, 2}) {
            out.element(new byte[] {'f'}, 0, 1);
            out.argument(new byte[length], 0, length);
        }
        out.end();
        assertEquals(
                "*6 $5 HMSET $1 k $1 f $1 $1 f $100000 *4 $5 HMSET $1 k $1 f $100000 *4 $5 HMSET $1 k $1 f $2 ",
                bytes.toString(StandardCharsets.US_ASCII).replaceAll("[\0\r\n]+", " "));
    }

    @Test
    void mergedValuesOutliveTheLoadedKeyspace() {
        setLarge(0, 10);
        Map<String, String> expected = Contents.of(keyspace);
        assertTrue(saving.save());
        setLarge(5, 10);
        Keyspace loaded = loadFile().keyspace();
        keyspace.merge(loaded);
        assertEquals(0, loaded.allocatedBlobBytes());
        assertEquals(10L * LARGE_BYTES, blobBytesAfterReclaiming());
        assertEquals(expected, Contents.of(keyspace));
        assertNoLeak(keyspace);
    }

    @Test
    void stopsWhenCancelledAndLeavesNothing() throws Exception {
        Mutations mutations = new Mutations(keyspace, new Random(1), 3000);
        for (int i = 0; i < 20_000; i++) {
            mutations.change();
        }
        config.set(List.of("rdb-key-save-delay", "1000000", "save", ""), true, false);
        request(1, SnapshotTarget.FILE, 0);
        request(2, SnapshotTarget.STREAM, 10);
        request(3, SnapshotTarget.FILE, 0);
        while (test.turn()) {}
        assertTrue(state.isSnapshotInProgress());
        snapshots.cancel(new SnapshotCancel(3));
        snapshots.cancel(new SnapshotCancel(2));
        snapshots.cancel(new SnapshotCancel(1));
        test.until(() -> !keyspace.isSnapshotActive());
        assertFalse(state.isSnapshotInProgress());
        assertFalse(snapshots.isActive());
        assertTrue(sent.stream().noneMatch(record -> record instanceof SnapshotDone));
        assertTrue(test.logged("Background saving terminated by signal 10"));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(), files.toList());
        }
        assertFalse(state.bgsave.hasFailed());
    }

    @Test
    void aFileThatReplicasNeedNoMoreIsASaveLikeAnyOtherWhereThereAreSavePoints() throws Exception {
        keyspace.database(0).setInteger(new byte[] {'a'}, 0, 1, 1, -1);
        config.set(List.of("save", "3600 1"), true, false);
        request(1, SnapshotTarget.FILE, 0);
        request(2, SnapshotTarget.FILE, 0);
        snapshots.cancel(new SnapshotCancel(2));
        snapshots.cancel(new SnapshotCancel(1));
        test.until(() -> !saving.isRunning());
        assertEquals(Map.of("0:a", "STRING -1 1"), Contents.of(loadFile().keyspace()));
        assertEquals(1, state.bgsave.runs(), "the one that had not begun never does");
        assertTrue(sent.stream().noneMatch(record -> record instanceof SnapshotDone));
    }

    @Test
    void whatIsStreamedBreaksOffWhenAllDataIsRemoved() throws Exception {
        for (int i = 0; i < 1000; i++) {
            keyspace.database(0).setInteger(("k" + i).getBytes(StandardCharsets.US_ASCII), 0, 2, i, -1);
        }
        request(1, SnapshotTarget.STREAM, 10);
        while (test.turn()) {}
        snapshots.afterFlushAll();
        test.until(() -> isDone(1));
        assertFalse(snapshots.isActive());
        assertFalse(state.isSnapshotInProgress());
        assertEquals(
                List.of(new SnapshotDone(1, "cancelled by FLUSHALL", null)),
                sent.stream().filter(record -> record instanceof SnapshotDone).toList());
        request(2, SnapshotTarget.STREAM, 1_000_000);
        done(2);
    }

    @Test
    void holdsNoMoreThanItsReplicasWant() {
        keyspace.database(0).setInteger(new byte[] {'a'}, 0, 1, 1, -1);
        state.addFunctionLibrary("a library".getBytes(StandardCharsets.US_ASCII));
        request(1, SnapshotTarget.STREAM, SnapshotContents.FUNCTIONS, 10_000);
        request(2, SnapshotTarget.STREAM, SnapshotContents.NOTHING, 10_000);
        request(3, SnapshotTarget.STREAM, SnapshotContents.ALL, 10_000);
        List<List<Integer>> sizes = new ArrayList<>();
        for (long id = 1; id <= 3; id++) {
            done(id);
            LoadedDump loaded = load(chunks(id));
            assertEquals(new ReplicationPoint(REPLID, 1000 + id, 3, false), loaded.point());
            sizes.add(List.of(
                    Contents.of(loaded.keyspace()).size(), loaded.functions().size()));
        }
        assertEquals(List.of(List.of(0, 1), List.of(0, 0), List.of(1, 1)), sizes);
        assertFalse(keyspace.isSnapshotActive());
        assertFalse(snapshots.isActive());
    }

    /** The equivalent of Redis's copy-on-write size. */
    @Test
    void whatChangesLeaveForItIsCounted() {
        setAll(1);
        request(1, SnapshotTarget.STREAM, 10);
        assertEquals(0, keyspace.copyOnWriteBytes());
        setAll(2);
        long left = keyspace.copyOnWriteBytes();
        assertTrue(left >= 100 * 1000 && left < 100 * 1300, () -> left + " bytes of strings left");
        for (int i = 0; i < 100; i++) {
            setAll(3); // The snapshot holds none of the values that this replaces.
        }
        assertEquals(left, keyspace.copyOnWriteBytes());
        snapshots.credit(new SnapshotCredit(1, 1_000_000));
        done(1);
        assertEquals(left, state.lastLeftBytes());
        request(2, SnapshotTarget.STREAM, 1_000_000);
        assertEquals(0, keyspace.copyOnWriteBytes());
        done(2);
        assertEquals(0, state.lastLeftBytes());
    }

    /** Incompressible and larger than the writer's buffer, so a snapshot cannot finish without flow-control credit. */
    private void setAll(int seed) {
        byte[] bytes = new byte[1000];
        new Random(seed).nextBytes(bytes);
        for (byte i = 0; i < 100; i++) {
            keyspace.database(0).setString(new byte[] {i}, 0, 1, bytes, 0, bytes.length, -1);
        }
    }

    @Test
    void aSaveForReplicasWaitsForTheFile() {
        keyspace.database(0).setInteger(new byte[] {'a'}, 0, 1, 1, -1);
        assertTrue(saving.saveInBackground());
        assertFalse(saving.saveInBackground());
        request(7, SnapshotTarget.FILE, 0);
        keyspace.database(0).setInteger(new byte[] {'a'}, 0, 1, 2, -1);
        done(7);
        LoadedDump loaded = loadFile();
        assertEquals(Map.of("0:a", "STRING -1 2"), Contents.of(loaded.keyspace()));
        assertEquals(2, state.bgsave.runs());
    }

    private LoadedDump loadFile() {
        List<Outcome> outcomes = new ArrayList<>();
        new DumpLoader(config, new PersistenceState(), test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS)
                .file(folder.resolve("dump.rdb"), DumpLoader.Purpose.START_AS_REPLICA, outcomes::add);
        test.until(() -> !outcomes.isEmpty());
        return assertInstanceOf(Outcome.Loaded.class, outcomes.getFirst(), test.lines::toString)
                .dump();
    }
}
