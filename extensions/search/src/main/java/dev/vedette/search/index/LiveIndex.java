package dev.vedette.search.index;

import dev.vedette.search.document.RawDocument;
import dev.vedette.search.engine.IndexEngine;
import dev.vedette.search.engine.IndexSizes;
import dev.vedette.search.engine.IndexSnapshot;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.syntax.ByteText;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One index, and the keys that its engine has yet to receive. Thread: the event loop. */
final class LiveIndex {

    // The heap size of a key's name, without its bytes.
    private static final int SCANNED_KEY_BYTES = 28;
    private static final int OVERFLOW_KEY_BYTES = 100;

    /** A shorter queue may grow even while other indexes have filled the budget for queues. */
    private static final long SHORT_QUEUE_BYTES = 256 << 10;

    // FT.INFO waits for at most this much work.
    private static final int NEARLY_CURRENT_KEYS = 200;
    private static final long NEARLY_CURRENT_MICROS = 500_000;

    private final IndexDefinition definition;
    private final ExtensionHost host;
    private final MemoryBudget budget;
    private final IndexEngine engine;
    private final Expiries expiries;
    private final MemoryBudget.Share names;

    /** The keys that the build's scan has found. */
    private Queue<byte[]> unbuilt = new ArrayDeque<>();

    /** The changed keys that did not fit in the queue, because a transaction, a master's stream or the AOF cannot be paused. */
    private final SequencedSet<String> overflow = new LinkedHashSet<>();

    private final boolean skipsOldKeys;
    private KeyScan.Count count = new KeyScan.Count(-1, 0);
    private long keysVersion;
    private boolean loaded;
    private boolean awaitsScan;
    private long builtKeys;
    private @Nullable String failure;

    LiveIndex(
            IndexDefinition definition,
            boolean scans,
            ExtensionHost host,
            MemoryBudget budget,
            Function<LiveIndex, IndexEngine> engines) {
        this.definition = definition;
        this.host = host;
        this.budget = budget;
        loaded = host.isLoading();
        awaitsScan = scans;
        skipsOldKeys = !scans;
        expiries = new Expiries(budget);
        names = budget.share(Use.KEY_NAMES);
        engine = engines.apply(this);
    }

    IndexDefinition definition() {
        return definition;
    }

    /** Returns the engine, whose statistics any thread may read. */
    IndexEngine engine() {
        return engine;
    }

    /** Increases with each change of a covered key. */
    long keysVersion() {
        return keysVersion;
    }

    long countedVersion() {
        return count.version();
    }

    boolean skipsOldKeys() {
        return skipsOldKeys;
    }

    /** Returns whether the index came with the dataset, rather than from a client. */
    boolean isLoaded() {
        return loaded;
    }

    void markLoaded() {
        loaded = true;
    }

    /** Returns the error for queries once the index is closed, and null before. */
    @Nullable
    String failure() {
        return failure;
    }

    void close(String error) {
        failure = error;
        awaitsScan = false;
        unbuilt = new ArrayDeque<>();
        overflow.clear();
        names.set(0);
        expiries.clear();
        engine.close();
    }

    // ------------------------------------------------------------------ changes

    void keyChanged(byte[] key) {
        keysVersion++;
        if (failure != null) {
            return;
        }
        // A removal is no larger than the key's name, and eviction must see its effect at once.
        if (mayQueue() || host.read(key) == null && !overflow.contains(ByteText.of(key))) {
            update(key);
        } else if (overflow.add(ByteText.of(key))) {
            names.add((long) OVERFLOW_KEY_BYTES + key.length);
        }
    }

    /** Queues one key that has overflowed or expired. Returns false if there is none, or no memory. */
    boolean queueChange() {
        if (!hasUnqueuedChanges() || !mayQueue()) {
            return false;
        }
        byte[] key = expiries.dueKey(host.nowMillis());
        if (key == null) {
            key = ByteText.bytes(overflow.removeFirst());
            names.add(-(long) OVERFLOW_KEY_BYTES - key.length);
        }
        update(key);
        return true;
    }

    boolean hasUnqueuedChanges() {
        return !overflow.isEmpty() || expiries.isDue(host.nowMillis());
    }

    boolean holdsWriters() {
        return !overflow.isEmpty() || engine.load().writesBackedUp();
    }

    private boolean mayQueue() {
        long queuesMax = budget.workingBytes() * (engine.load().bytes() < SHORT_QUEUE_BYTES ? 2 : 1);
        return budget.bytes(Use.QUEUES) < queuesMax && !awaitsMemory();
    }

    /** A merge frees its memory when it ends, so its index waits before the store has to reject writes. */
    private boolean awaitsMemory() {
        return budget.freeBytes() < (engine.isMerging() ? MemoryBudget.RESERVE_BYTES : -MemoryBudget.RESERVE_BYTES);
    }

    private void update(byte[] key) {
        RawDocument document = copy(key);
        if (document == null) {
            engine.remove(key);
        } else {
            engine.put(document);
        }
    }

    private @Nullable RawDocument copy(byte[] key) {
        KeyContent content = host.read(key);
        RawDocument document = content == null ? null : RawDocument.copy(definition, key, content, host.nowMillis());
        expiries.set(key, document == null ? -1 : document.nextExpiryMillis());
        return document;
    }

    // ------------------------------------------------------------------ the build

    boolean awaitsScan() {
        return awaitsScan;
    }

    /** Returns whether the key has the index's type. */
    boolean scanned(byte[] key) {
        KeyContent content = host.read(key);
        if (content == null || (content.json() != null) != (definition.keyType() == IndexDefinition.KeyType.JSON)) {
            return false;
        }
        if (awaitsScan) {
            unbuilt.add(key);
            names.add((long) SCANNED_KEY_BYTES + key.length);
        }
        return true;
    }

    void scanEnded(KeyScan.Count counted) {
        awaitsScan = false;
        count = counted;
    }

    /** Queues one key of the build. Returns false if there is none, or if the queue is full. */
    boolean queueScanned() {
        if (unbuilt.isEmpty() || engine.load().buildBackedUp() || !mayQueue()) {
            return false;
        }
        byte[] key = unbuilt.remove();
        names.add(-(long) SCANNED_KEY_BYTES - key.length);
        builtKeys++;
        RawDocument document = copy(key);
        if (document != null) {
            engine.putScanned(document);
        }
        if (unbuilt.isEmpty()) {
            unbuilt = new ArrayDeque<>(); // frees the grown array
        }
        return true;
    }

    /** The AOF delivers its keys as changes, so the overflow belongs to the build too. */
    boolean isBuildQueued() {
        return !awaitsScan && unbuilt.isEmpty() && overflow.isEmpty();
    }

    /** Extrapolates the memory that the rest of the build needs. */
    long remainingBytes() {
        long done = Math.max(builtKeys, engine.documents());
        return engine.memoryBytes() / Math.max(1, done) * Math.max(0, builtKeys + unbuilt.size() - done);
    }

    // ------------------------------------------------------------------ progress

    /** Returns the keys that are known to be missing from the queue. */
    List<byte[]> unqueuedKeys() {
        return Stream.concat(unbuilt.stream(), overflow.stream().map(ByteText::bytes))
                .toList();
    }

    /** Returns whether the index has few documents and little queued work. */
    boolean isSmall() {
        IndexEngine.Load load = engine.load();
        long keys = awaitsScan ? host.keyCount() : engine.documents() + unbuilt.size() + overflow.size();
        return keys < NEARLY_CURRENT_KEYS && !load.buildBackedUp() && !load.writesBackedUp();
    }

    /** Returns whether an exact status would take long. */
    boolean isFarBehind() {
        return failure != null
                || awaitsScan
                || unbuilt.size() + overflow.size() > (awaitsMemory() ? 0 : NEARLY_CURRENT_KEYS)
                || engine.load().micros() > NEARLY_CURRENT_MICROS;
    }

    /** Returns the status of an index that is far behind. It counts every covered key as a document. */
    IndexStatus estimatedStatus() {
        List<IndexStatus.Failure> errors = failure == null ? List.of() : List.of(new IndexStatus.Failure("", failure));
        try (IndexSnapshot latest = failure == null ? engine.latest() : null) {
            IndexSizes sizes = latest == null ? IndexSizes.EMPTY : latest.sizes();
            return new IndexStatus(
                    count.keys(),
                    sizes,
                    engine.memoryBytes(),
                    failure == null,
                    queuedFraction(),
                    engine.failures(),
                    errors);
        }
    }

    SearchUsage.Index usage(int activeQueries, boolean building) {
        boolean indexing = failure == null
                && (building || !overflow.isEmpty() || engine.load().bytes() > 0);
        return new SearchUsage.Index(
                definition.attributes(),
                failure == null ? engine.documents() : 0,
                engine.memoryBytes(),
                engine.vectorBytes(),
                engine.failures(),
                activeQueries,
                indexing,
                failure != null && failure.startsWith("OOM "));
    }

    private double queuedFraction() {
        double missing =
                (double) (unbuilt.size() + overflow.size()) / Math.max(1, Math.max(count.keys(), engine.documents()));
        return awaitsScan || failure != null ? 0 : Math.clamp(1 - missing, 0, 0.99);
    }

    SearchException notBuilt() {
        return new SearchException("TRYAGAIN Index " + definition.name() + " is being built ("
                + (int) (100 * queuedFraction()) + " % of the keys scanned); see percent_indexed in FT.INFO");
    }
}
