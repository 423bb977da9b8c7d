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
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.StandardDirectoryReader;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * The copy of one index on disk, and the decision when to renew it. Failures are only logged. Thread-safe.
 *
 * <p>A segment keeps the values of its deleted documents. After an erasure, a copy that may hold such values is deleted, and their
 * segments are left out of later copies until they have been merged.
 */
public final class IndexCache {

    /** Lucene builds no graph for a smaller index. */
    private static final int DOCUMENTS_MIN = 500;

    /** A copy is outdated once it lacks one change for this many documents. */
    private static final int DOCUMENTS_PER_CHANGE = 32;

    private static final long BUSY_INTERVAL_MILLIS = 600_000;
    private static final long FEW_CHANGES_INTERVAL_MILLIS = 3_600_000;

    private static final long UNKNOWN = -1;

    /**
     * @param segments the number of live documents in each segment
     * @param removals the count of removals up to which no segment holds a removed document, or {@link #UNKNOWN}
     * @param erasures the number of erasures that the segments comply with
     */
    private record Content(Map<String, Integer> segments, long removals, long erasures) {}

    private record Offer(DirectoryReader reader, Content content) {}

    /** Lucene numbers a segment when its flush or merge starts, so those from {@code firstCleanSegment} on lack the removed documents.
     * So do {@code cleanSegments}, which had no deletions. */
    private record Erasure(long number, long removals, long firstCleanSegment, Set<String> cleanSegments) {}

    private final Path source;
    private final System.Logger log;
    private final AtomicLong removals = new AtomicLong();
    private volatile @Nullable Offer latest;
    private volatile Content saved = new Content(Map.of(), UNKNOWN, 0);
    private volatile Erasure erasure = new Erasure(0, 0, 0, Set.of());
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
                saved = content(reader, 0);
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
    synchronized void offer(@Nullable DirectoryReader reader) {
        latest = reader == null ? null : new Offer(reader, content(reader, erasure.number()));
    }

    /** Records that a document was deleted or replaced. */
    void noteRemoval() {
        removals.incrementAndGet();
    }

    /** Bans all documents that were removed so far. The reader must be current. */
    synchronized void eraseDeleted(DirectoryReader reader) {
        long nextSegment = ((StandardDirectoryReader) reader).getSegmentInfos().counter;
        Set<String> clean = reader.leaves().stream()
                .filter(leaf -> !leaf.reader().hasDeletions())
                .map(leaf -> ((SegmentReader) leaf.reader()).getSegmentName())
                .collect(Collectors.toSet());
        erasure = new Erasure(erasure.number() + 1, removals.get(), nextSegment, clean);
        offer(reader);
    }

    /** Bans the present copy, for an index whose content is empty or unknown. */
    public synchronized void eraseAll() {
        erasure =
                new Erasure(erasure.number() + 1, Long.MAX_VALUE, erasure.firstCleanSegment(), erasure.cleanSegments());
        latest = null;
    }

    /** Returns whether the segment may hold a banned document. */
    boolean isBanned(SegmentCommitInfo segment) {
        Erasure last = erasure;
        return segment.hasDeletions()
                && !last.cleanSegments().contains(segment.info.name)
                && Long.parseLong(segment.info.name.substring(1), Character.MAX_RADIX) < last.firstCleanSegment();
    }

    /** Returns whether the copy may hold a banned document. */
    public boolean mustBeDeleted() {
        Content copy = saved;
        Erasure last = erasure;
        return copy.erasures() < last.number() && copy.removals() != last.removals();
    }

    /** Deletes the copy if {@link #mustBeDeleted}. Blocks. */
    public void deleteIfBanned(Path directory) {
        long number = erasure.number();
        if (!mustBeDeleted()) {
            return;
        }
        Path copy = directory.resolve(fileName());
        saved = new Content(Map.of(), UNKNOWN, number);
        try {
            IOUtils.rm(copy, previous(copy));
        } catch (IOException e) {
            log.log(Level.WARNING, "Could not delete the search cache " + copy + ", which holds deleted values: " + e);
        }
    }

    /** Returns whether to save now. The index counts as idle if it had no write since the previous call. */
    public boolean isDue(long nowMillis, boolean stopping) {
        boolean idle = !busy;
        busy = false;
        Offer offer = latest;
        Map<String, Integer> copy = mustBeDeleted() ? Map.of() : saved.segments();
        if (offer == null || copy.isEmpty() && offer.reader().numDocs() < DOCUMENTS_MIN) {
            return false;
        }
        Map<String, Integer> differences = new HashMap<>(offer.content().segments());
        copy.forEach((segment, documents) -> differences.merge(segment, -documents, Integer::sum));
        long changes = differences.values().stream().mapToLong(Math::abs).sum();
        long ageMillis = nowMillis - lastAttemptMillis;
        if (changes * DOCUMENTS_PER_CHANGE <= offer.reader().numDocs()) {
            return changes > 0 && ageMillis >= FEW_CHANGES_INTERVAL_MILLIS;
        }
        return stopping || idle && !failed || ageMillis >= BUSY_INTERVAL_MILLIS;
    }

    /** Replaces the copy in the directory. Blocks. A failure can leave a temporary directory, which the caller deletes. */
    public void save(Path directory, long reservedBytes, long nowMillis) {
        Offer offer = latest;
        if (offer == null || !offer.reader().tryIncRef()) {
            return;
        }
        DirectoryReader reader = offer.reader();
        lastAttemptMillis = nowMillis;
        Path target = directory.resolve(fileName());
        try (Closeable _ = reader::decRef) {
            PrivateFiles.createDirectories(directory);
            Path temporary = Files.createTempDirectory(directory, "index-temp-");
            SegmentFiles.write(
                    reader,
                    offer.content().segments().keySet(),
                    temporary,
                    Files.getFileStore(directory).getUsableSpace() - reservedBytes);
            if (Files.exists(target)) {
                IOUtils.rm(previous(target));
                Files.move(target, previous(target));
            }
            AtomicFile.publish(temporary, target);
            IOUtils.rm(previous(target));
            saved = offer.content();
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

    private Content content(DirectoryReader reader, long erasures) {
        Map<String, Integer> documents = new HashMap<>();
        boolean holdsRemoved = false;
        for (LeafReaderContext leaf : reader.leaves()) {
            SegmentReader segment = (SegmentReader) leaf.reader();
            if (!isBanned(segment.getSegmentInfo())) {
                documents.put(segment.getSegmentName(), segment.numDocs());
                holdsRemoved |= segment.hasDeletions();
            }
        }
        return new Content(documents, holdsRemoved ? UNKNOWN : removals.get(), erasures);
    }
}
