package dev.vedette.search.engine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.filesystem.StoredFileContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexCacheTest {

    @Test
    void aDiskFaultIsLoggedAndKeepsTheEarlierCopy(@TempDir Path home) throws IOException {
        StoredFileContract.check(home, IndexCacheTest::save, directory -> {
            try (IndexWriter writer = emptyIndex()) {
                new IndexCache(directory.resolve("cache/index-1"), new RecordingLog(), 0).load(writer, Long.MAX_VALUE);
                return writer.getDocStats().numDocs;
            }
        });
    }

    @Test
    void anErasureBansOnlyACopyWithRemovedDocuments(@TempDir Path directory) throws IOException {
        IndexCache cache = new IndexCache(directory.resolve("index-1"), new RecordingLog(), 0);
        try (IndexWriter writer = emptyIndex()) {
            writer.addDocument(List.of());
            try (DirectoryReader reader = DirectoryReader.open(writer)) {
                cache.offer(reader);
                cache.save(directory, 0, 0);
                cache.eraseDeleted(reader);
                cache.deleteIfBanned(directory);
                assertTrue(Files.exists(directory.resolve("index-1")));

                cache.noteRemoval();
                assertFalse(cache.mustBeDeleted());
                cache.eraseDeleted(reader);
                cache.deleteIfBanned(directory);
                assertFalse(Files.exists(directory.resolve("index-1")));
            }
        }
    }

    private static void save(Path directory, int documents) throws IOException {
        RecordingLog log = new RecordingLog();
        IndexCache cache = new IndexCache(directory.resolve("cache/index-1"), log, 0);
        try (IndexWriter writer = emptyIndex()) {
            for (int i = 0; i < documents; i++) {
                writer.addDocument(List.of());
            }
            try (DirectoryReader reader = DirectoryReader.open(writer)) {
                cache.offer(reader);
                cache.save(directory.resolve("cache"), 0, 0);
            } catch (AssertionError directoryFsync) {
                throw new IOException(
                        "with assertions on, Lucene reports a failed fsync of a directory this way", directoryFsync);
            } finally {
                IndexCache.deleteOthers(directory.resolve("cache"), Set.of(cache.fileName()), log);
            }
        }
        if (!log.toString().isEmpty()) {
            throw new IOException(log.toString());
        }
    }

    private static IndexWriter emptyIndex() throws IOException {
        return new IndexWriter(new ByteBuffersDirectory(), new IndexWriterConfig());
    }
}
