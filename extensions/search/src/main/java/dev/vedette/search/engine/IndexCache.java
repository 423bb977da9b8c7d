package dev.vedette.search.engine;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.PrivateFiles;
import dev.vedette.search.engine.storage.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/** The copy of one index on disk, and the decision when to renew it. Failures are only logged. Thread-safe. */
public final class IndexCache {

    /** Lucene builds no graph for a smaller index. */
    private static final int DOCUMENTS_MIN = 500;

    /** A copy is outdated once it lacks one change for this many documents. */
    private static final int DOCUMENTS_PER_CHANGE = 32;

    private static final long BUSY_INTERVAL_MILLIS = 600_000;
    private static final long FEW_CHANGES_INTERVAL_MILLIS = 3_600_000;

    private final Path source;
    private final System.Logger log;
    private volatile @Nullable DirectoryReader latest;
    private volatile Map<String, Integer> latestSegments = Map.of();
    private volatile Map<String, Integer> saved = Map.of();
    private volatile long lastAttemptMillis;
    private volatile boolean busy;
    private volatile boolean failed;
    private volatile boolean loadSkipped;

    public IndexCache(Path source, System.Logger log, long nowMillis) {
        this.source = source;
        this.log = log;
        this.lastAttemptMillis = nowMillis;
    }

    public Path fileName() {
        return source.getFileName();
    }

    /** Makes the index start empty. */
    public void skipLoad() {
        loadSkipped = true;
    }

    /** Adds the cached documents to an empty writer. */
    void load(IndexWriter writer, long bytesMax) {
        Path copy = Files.isDirectory(source) ? source : previous(source);
        if (loadSkipped || !Files.isDirectory(copy)) {
            return;
        }
        try {
            SegmentFiles.read(copy, writer, bytesMax);
            try (DirectoryReader reader = DirectoryReader.open(writer)) {
                saved = documentsBySegment(reader);
                log.log(Level.INFO, "Loaded " + reader.numDocs() + " documents from the search cache " + source);
            }
        } catch (IOException | RuntimeException e) {
            log.log(Level.WARNING, "Ignored the search cache " + source + "; building the index from the keys: " + e);
        }
    }

    void noteWrite() {
        busy = true;
    }

    /** Sets the reader that the next save copies, without adding a reference to it. */
    void offer(@Nullable DirectoryReader reader) {
        latestSegments = reader == null ? Map.of() : documentsBySegment(reader);
        latest = reader;
    }

    /** Returns whether to save now. The index counts as idle if it had no write since the previous call. */
    public boolean isDue(long nowMillis, boolean stopping) {
        boolean idle = !busy;
        busy = false;
        DirectoryReader reader = latest;
        if (reader == null || saved.isEmpty() && reader.numDocs() < DOCUMENTS_MIN) {
            return false;
        }
        Map<String, Integer> differences = new HashMap<>(latestSegments);
        saved.forEach((segment, documents) -> differences.merge(segment, -documents, Integer::sum));
        long changes = differences.values().stream().mapToLong(Math::abs).sum();
        long ageMillis = nowMillis - lastAttemptMillis;
        if (changes * DOCUMENTS_PER_CHANGE <= reader.numDocs()) {
            return changes > 0 && ageMillis >= FEW_CHANGES_INTERVAL_MILLIS;
        }
        return stopping || idle && !failed || ageMillis >= BUSY_INTERVAL_MILLIS;
    }

    /** Replaces the copy in the directory. Blocks. A failure can leave a temporary directory, which the caller deletes. */
    public void save(Path directory, long reservedBytes, long nowMillis) {
        DirectoryReader reader = latest;
        if (reader == null || !reader.tryIncRef()) {
            return;
        }
        lastAttemptMillis = nowMillis;
        Path target = directory.resolve(fileName());
        try (Closeable _ = reader::decRef) {
            PrivateFiles.createDirectories(directory);
            Path temporary = Files.createTempDirectory(directory, "index-temp-");
            SegmentFiles.write(reader, temporary, Files.getFileStore(directory).getUsableSpace() - reservedBytes);
            if (Files.exists(target)) {
                IOUtils.rm(previous(target));
                Files.move(target, previous(target));
            }
            AtomicFile.publish(temporary, target);
            IOUtils.rm(previous(target));
            saved = documentsBySegment(reader);
            failed = false;
        } catch (IOException | RuntimeException e) {
            if (!failed && latest != null) {
                log.log(
                        Level.WARNING,
                        "Could not save the search cache " + target + "; a restart will take longer: " + e);
            }
            failed = true;
        }
    }

    /** A rename cannot replace a directory, so a copy has this name until its successor is in place. */
    private static Path previous(Path copy) {
        return copy.resolveSibling(copy.getFileName() + ".previous");
    }

    /** Deletes the directory's temporary and unwanted copies. */
    public static void deleteOthers(Path directory, Set<Path> wanted, System.Logger log) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> copies = Files.newDirectoryStream(directory, "index-*")) {
            for (Path copy : copies) {
                if (wanted.stream().noneMatch(name -> copy.endsWith(name) || copy.endsWith(previous(name)))) {
                    IOUtils.rm(copy);
                }
            }
        } catch (IOException | RuntimeException e) {
            log.log(Level.WARNING, "Could not delete unused search caches in " + directory + ": " + e);
        }
    }

    private static Map<String, Integer> documentsBySegment(DirectoryReader reader) {
        Map<String, Integer> documents = new HashMap<>();
        for (LeafReaderContext leaf : reader.leaves()) {
            documents.put(
                    ((SegmentReader) leaf.reader()).getSegmentName(),
                    leaf.reader().numDocs());
        }
        return documents;
    }
}
