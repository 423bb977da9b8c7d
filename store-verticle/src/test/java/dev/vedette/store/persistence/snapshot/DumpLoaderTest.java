package dev.vedette.store.persistence.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.DumpLoader.Outcome;
import dev.vedette.store.persistence.snapshot.DumpLoader.Purpose;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.rdb.RdbSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loading a master's dump drops the old data first, unless the dump is corrupt. */
class DumpLoaderTest {

    @TempDir
    Path folder;

    private final TestSnapshotEnvironment test = new TestSnapshotEnvironment();
    private final List<Object> told = new ArrayList<>();
    private Keyspace keyspace;
    private ServerConfig config;
    private Path file;

    @BeforeEach
    void setUp() throws Exception {
        config = ServerConfig.of(folder);
        keyspace = Keyspace.of(16);
        keyspace.setNowMillis(test.nowMillis);
        file = folder.resolve("dump.rdb");
        Mutations mutations = new Mutations(keyspace, new Random(1), 100_000);
        for (int i = 0; i < 20_000; i++) {
            mutations.change();
        }
    }

    private void save() {
        assertTrue(new Saving(keyspace, config, new PersistenceState(), test.environment, () -> null).save());
    }

    private void load() {
        receive(new DumpLoader(
                config, new PersistenceState(), test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS));
    }

    private void receive(DumpLoader loader) {
        loader.received(file, () -> told.add("room"), told::add);
        test.until(() -> !told.isEmpty() && told.getLast() instanceof Outcome);
    }

    private void assertLoaded() {
        Outcome.Loaded loaded = assertInstanceOf(Outcome.Loaded.class, told.getLast(), test.lines::toString);
        assertEquals(Contents.of(keyspace), Contents.of(loaded.dump().keyspace()));
    }

    @Test
    void aSoundDumpIsGivenRoomBeforeItIsLoaded() {
        save();
        load();
        assertEquals("room", told.getFirst());
        assertEquals(2, told.size());
        assertLoaded();
    }

    @Test
    void aDamagedDumpGetsNoRoom() throws Exception {
        save();
        byte[] whole = Files.readAllBytes(file);
        for (int at : new int[] {0, 8, whole.length / 2, whole.length - 9, whole.length - 1}) {
            told.clear();
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(file, damaged);
            load();
            assertEquals(1, told.size(), () -> "byte " + at);
            assertInstanceOf(Outcome.Failed.class, told.getFirst(), () -> "byte " + at);
        }
        for (int length : new int[] {0, 8, 9, 1000, whole.length - 1}) {
            told.clear();
            Files.write(file, Arrays.copyOf(whole, length));
            load();
            assertEquals(1, told.size(), () -> "length " + length);
            assertInstanceOf(Outcome.Failed.class, told.getFirst(), () -> "length " + length);
        }
    }

    @Test
    void aDumpWithoutChecksumIsCheckedByItsContent() throws Exception {
        config = ServerConfig.of(folder, "rdbchecksum no");
        save();
        config = ServerConfig.of(folder);
        load();
        assertEquals("room", told.getFirst());
        assertLoaded();
    }

    /** A file that arrives under the test's control. */
    private final class Arriving implements RdbSource {
        private final byte[] whole;
        private final Semaphore bytes = new Semaphore(0);
        private final AtomicInteger at = new AtomicInteger();
        private volatile boolean ended;
        private volatile boolean broken;
        private volatile boolean closed;

        Arriving() throws Exception {
            whole = Files.readAllBytes(file);
        }

        void end() {
            ended = true;
            bytes.release(whole.length + 1);
        }

        void breakOff() {
            broken = true;
            bytes.release(whole.length);
        }

        @Override
        public int fill(byte[] array, int offset, int length) throws IOException {
            bytes.acquireUninterruptibly();
            if (broken) {
                throw new IOException("broken off");
            }
            if (at.get() == whole.length) {
                while (!ended) {
                    bytes.acquireUninterruptibly();
                }
                return -1;
            }
            array[offset] = whole[at.getAndIncrement()];
            return 1;
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private final PersistenceState state = new PersistenceState();

    @Test
    void whatWasReadWhileItArrivedIsThereSoonAndDidNotShow() throws Exception {
        save();
        DumpLoader loader = new DumpLoader(config, state, test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS);
        Arriving arriving = new Arriving();
        loader.ahead(file, arriving, true);
        arriving.bytes.release(arriving.whole.length);
        Eventually.equal("what was read", arriving.whole.length, arriving.at::get);
        assertFalse(state.isLoading());
        assertFalse(test.logged("Loading RDB produced by"));
        arriving.end();
        receive(loader);
        assertLoaded();
        assertFalse(state.isLoading());
        assertTrue(arriving.closed);
        assertTrue(test.logged("Loading RDB produced by"));
        assertTrue(test.logged("Done loading RDB"));
    }

    @Test
    void theRestOfWhatArrivedIsLoadedAsAlways() throws Exception {
        save();
        DumpLoader loader = new DumpLoader(config, state, test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS);
        Arriving arriving = new Arriving();
        loader.ahead(file, arriving, true);
        arriving.bytes.release(1000);
        loader.received(file, () -> told.add("room"), told::add);
        assertTrue(state.isLoading());
        arriving.end();
        test.until(() -> !told.isEmpty());
        assertLoaded();
        assertFalse(state.isLoading());
    }

    @Test
    void whatNobodyAskedForIsDropped() throws Exception {
        save();
        DumpLoader loader = new DumpLoader(config, state, test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS);
        Arriving broken = new Arriving();
        loader.ahead(file, broken, true);
        broken.bytes.release(1000);
        broken.breakOff();
        Eventually.equal("closed", true, () -> broken.closed);
        Arriving left = new Arriving();
        loader.ahead(file, left, false);
        left.end();
        Eventually.equal("closed", true, () -> left.closed);
        loader.dropAhead();
        receive(loader);
        assertLoaded();
        assertFalse(test.logged("broken off"));
    }

    @Test
    void aDamagedDumpFailsAsAlwaysWhenItIsReadAhead() throws Exception {
        save();
        DumpLoader loader = new DumpLoader(config, state, test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS);
        Arriving arriving = new Arriving();
        arriving.whole[arriving.whole.length - 1] ^= 1;
        loader.ahead(file, arriving, true);
        arriving.end();
        Eventually.equal("closed", true, () -> arriving.closed);
        receive(loader);
        assertInstanceOf(Outcome.Failed.class, told.getFirst());
        assertTrue(test.logged("CRC error"));
        assertFalse(state.isLoading());
    }

    @Test
    void whatWasCheckedWhileItArrivedIsGivenRoomAndLoaded() throws Exception {
        save();
        DumpLoader loader = new DumpLoader(config, state, test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS);
        Arriving arriving = new Arriving();
        loader.ahead(file, arriving, false);
        arriving.end();
        Eventually.equal("closed", true, () -> arriving.closed);
        assertFalse(state.isLoading());
        receive(loader);
        assertEquals("room", told.getFirst());
        assertLoaded();
    }

    @Test
    void aReasonIsLoggedOnceUntilItChanges() throws Exception {
        save();
        byte[] whole = Files.readAllBytes(file);
        DumpLoader loader = new DumpLoader(config, state, test.environment, TestSnapshotEnvironment.ANY_FUNCTIONS);
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        receive(loader);
        assertTrue(test.logged("Unexpected EOF"));
        test.lines.clear();
        told.clear();
        Files.write(file, Arrays.copyOf(whole, whole.length / 3));
        receive(loader);
        assertInstanceOf(Outcome.Failed.class, told.getFirst());
        assertEquals(List.of(), test.lines);
        told.clear();
        Files.write(file, new byte[20]);
        receive(loader);
        assertTrue(test.logged("Wrong signature"));
        test.lines.clear();
        told.clear();
        loader.forgetRefusal();
        receive(loader);
        assertTrue(test.logged("Wrong signature"));
    }

    @Test
    void functionsThatDoNotCompileAreNoticedBeforeTheOldDataGoes() throws Exception {
        Files.write(file, UnloadableDumps.withFunction("#!lua name=m\nnonsense("));
        DumpLoader loader = new DumpLoader(
                config,
                state,
                test.environment,
                (sources, then) -> then.accept(sources.size() + " cannot be compiled"));
        receive(loader);
        assertEquals(List.of(new Outcome.Failed("Failed loading library, 1 cannot be compiled")), told);
        told.clear();
        loader.file(file, Purpose.START_AS_MASTER, told::add);
        test.until(() -> !told.isEmpty());
        assertInstanceOf(Outcome.Failed.class, told.getFirst());
    }
}
