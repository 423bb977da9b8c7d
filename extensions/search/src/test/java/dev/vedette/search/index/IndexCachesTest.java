package dev.vedette.search.index;

import static dev.vedette.search.SearchServer.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.SearchServer;
import dev.vedette.store.state.disk.LoadState;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Successive servers use one directory. The cache has one deleted document, by which FT.INFO shows that it was loaded. */
class IndexCachesTest {

    private static final int KEYS = 900;
    private static final float SECRET = 1234.5677f;
    private static final String CREATE =
            "FT.CREATE i SCHEMA t TAG v VECTOR HNSW 8 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2 EF_CONSTRUCTION 8";

    @TempDir
    Path directory;

    @Test
    void aCacheIsUsedOnlyForTheKeysThatStillHaveItsValues() {
        writeCache();
        try (SearchServer store = filled()) {
            store.run("DEL 1");
            store.run("SET 2 string");
            store.run("HSET 3 v invalid");
            store.run("HSET 4 t changed");
            store.call("HSET", 5, "v", vector(-5));
            store.call("HSET", "new", "v", vector(-6));
            store.run(CREATE);
            assertEquals("4 new 5 0 4", nearest(store, 4, -9));
            assertEquals("1 4", store.run("FT.SEARCH i @t:{changed} NOCONTENT"));
            assertEquals(KEYS - 2, info(store, "num_docs"));
            assertEquals(KEYS + 4, info(store, "max_doc_id"));
            assertEquals(1, info(store, "hash_indexing_failures"));
        }
    }

    @Test
    void aCacheServesKeysThatAreLoadedAfterTheDefinition() {
        writeCache();
        try (SearchServer store = server()) {
            store.run(CREATE);
            LoadState load = store.server.store.dataset.persistence.load;
            load.announce(0);
            store.server.advance(1000);
            load.end();
            fill(store);
            assertEquals(KEYS + 1, info(store, "max_doc_id"));
        }
    }

    @Test
    void aDamagedCacheIsIgnored() throws IOException {
        writeCache();
        Path file = list(caches().getFirst())
                .filter(path -> path.toString().endsWith(".vec"))
                .findAny()
                .orElseThrow();
        byte[] flipped = Files.readAllBytes(file);
        flipped[flipped.length / 2] ^= 1;
        for (int length : new int[] {flipped.length, 100, 0}) {
            Files.write(file, Arrays.copyOf(flipped, length));
            assertBuiltFromKeys(CREATE);
        }
        Files.delete(file);
        assertBuiltFromKeys(CREATE);
    }

    @Test
    void anotherDefinitionDoesNotUseTheCache() {
        writeCache();
        assertBuiltFromKeys(CREATE.replace("TAG", "TEXT"));
    }

    @Test
    void anIdleIndexIsSavedAndADroppedOneDeletesOnlyItsOwnFiles() {
        writeCache();
        List<Path> others = caches();
        try (SearchServer store = filled("dbfilename second.rdb")) {
            store.run(CREATE);
            assertEquals(KEYS, info(store, "max_doc_id"));
            awaitCaches(store, 2);
            store.run("FT.DROPINDEX i");
            awaitCaches(store, 1);
        }
        assertEquals(others, caches());
    }

    @Test
    void deletedAndReplacedValuesLeaveTheCacheAfterASnapshot() {
        try (SearchServer store = filled()) {
            store.call("HSET", "deleted", "v", vector(SECRET));
            store.call("HSET", "replaced", "v", vector(SECRET));
            store.run(CREATE);
            awaitCache(store, true);
            store.run("DEL deleted");
            store.call("HSET", "replaced", "v", vector(-1));
            store.run("SAVE");
            awaitCache(store, false);
            shutDown(store);
        }
        assertFalse(holdsSecret());
    }

    @Test
    void aValueThatIsDeletedJustBeforeTheFinalSnapshotLeavesTheCache() {
        try (SearchServer store = filled()) {
            store.call("HSET", "deleted", "v", vector(SECRET));
            store.run(CREATE);
            awaitCache(store, true);
            store.run("DEL deleted");
            store.run("SAVE");
            store.server.await(IndexCachesTest::noSaveIsRunning);
            shutDown(store);
        }
        assertFalse(holdsSecret());
    }

    @Test
    void aFlushErasesTheCacheEvenIfTheIndexIsCreatedAgainAtOnce() {
        try (SearchServer store = filled()) {
            store.run(CREATE);
            awaitCaches(store, 1);
            store.run("FLUSHALL");
            store.run(CREATE);
            awaitCaches(store, 0);
        }
    }

    /** Waits for a copy that has most of the keys, and for the end of its save. */
    private void awaitCache(SearchServer store, boolean withSecret) {
        store.server.await(() -> {
            store.server.advance(500);
            return noSaveIsRunning() && cachedBytes().length() > KEYS * Float.BYTES && holdsSecret() == withSecret;
        });
    }

    private boolean holdsSecret() {
        return cachedBytes().contains(ByteText.of(vector(SECRET)));
    }

    private String cachedBytes() {
        StringBuilder bytes = new StringBuilder();
        for (Path file : caches().stream().flatMap(IndexCachesTest::list).toList()) {
            try {
                bytes.append(file.toString().endsWith(".vec") ? ByteText.of(Files.readAllBytes(file)) : "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return bytes.toString();
    }

    @Test
    void aServerWithoutPersistenceWritesNothing() {
        assertBuiltFromKeys(CREATE);
        assertEquals(List.of(), list(directory).toList());
    }

    @Test
    void aCacheThatCannotBeWrittenPreventsNeitherSearchesNorTheShutdown() throws IOException {
        writeCache();
        Path parent = list(directory).findAny().orElseThrow();
        Files.move(parent, directory.resolve("moved"));
        Files.createFile(parent);
        writeCache();
        assertFalse(Files.isDirectory(parent));
    }

    private void writeCache() {
        try (SearchServer store = filled()) {
            store.run("HSET deleted t a");
            store.run(CREATE);
            assertEquals(KEYS + 1, info(store, "num_docs"));
            store.run("DEL deleted");
            assertEquals(KEYS, info(store, "num_docs"));
            shutDown(store);
        }
    }

    private void assertBuiltFromKeys(String create) {
        try (SearchServer store = filled("save \"\"")) {
            store.run(create);
            assertEquals("1 7", nearest(store, 1, 7));
            assertEquals(KEYS, info(store, "max_doc_id"));
            shutDown(store);
        }
    }

    private static void shutDown(SearchServer store) {
        long start = System.nanoTime();
        store.client.command("SHUTDOWN", "NOSAVE");
        assertTrue(store.server.hasEnded());
        // On a busy disk, the save can outlast the shutdown's wait, and closing the server would interrupt it.
        if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(1)) {
            store.server.await(IndexCachesTest::noSaveIsRunning);
        }
    }

    private static boolean noSaveIsRunning() {
        Stream<Thread> threads = Thread.getAllStackTraces().keySet().stream();
        return threads.noneMatch(thread -> thread.getName().equals("vedette-search-cache"));
    }

    private void awaitCaches(SearchServer store, int count) {
        store.server.await(() -> {
            store.server.advance(500);
            return caches().size() == count;
        });
    }

    private List<Path> caches() {
        return list(directory)
                .filter(Files::isDirectory)
                .flatMap(IndexCachesTest::list)
                .filter(path -> !path.getFileName().toString().contains("temp"))
                .toList();
    }

    private static Stream<Path> list(Path parent) {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SearchServer server(String... configuration) {
        return new SearchServer(Stream.concat(Stream.of("dir " + directory, "save 1000000 1"), Stream.of(configuration))
                .toArray(String[]::new));
    }

    private SearchServer filled(String... configuration) {
        SearchServer store = server(configuration);
        fill(store);
        return store;
    }

    private static void fill(SearchServer store) {
        for (int i = 0; i < KEYS; i++) {
            store.call("HSET", i, "t", "a", "v", vector(i));
        }
    }

    private static byte[] vector(float value) {
        return ByteBuffer.allocate(Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putFloat(value)
                .array();
    }

    private static String nearest(SearchServer store, int k, float value) {
        String query = "*=>[KNN " + k + " @v $v]";
        return text(store.call("FT.SEARCH", "i", query, "NOCONTENT", "PARAMS", 2, "v", vector(value), "DIALECT", 2));
    }

    private static int info(SearchServer store, String field) {
        store.run("FT.SEARCH i * LIMIT 0 0");
        List<String> words = List.of(store.run("FT.INFO i").split(" "));
        return Integer.parseInt(words.get(words.indexOf(field) + 1));
    }
}
