package dev.vedette.search.index;

import dev.vedette.search.document.RawDocument;
import dev.vedette.search.engine.IndexEngine;
import dev.vedette.search.engine.IndexSnapshot;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps one index equal to the keyspace: feeds it the changed keys, and the existing ones in short slices. Thread: the event loop. */
final class LiveIndex {

    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);
    private static final int KEYS_PER_STEP = 16;

    /** A longer scan inside a transaction could cause a failover. */
    private static final long BLOCKING_SCAN_MILLIS_MAX = 500;

    /** The scan keeps the queue full, so writers wait only once they have added this many changes to a full queue. */
    private static final int CHANGES_BESIDE_SCAN_MAX = 1000;

    /** A master's stream and the AOF cannot wait. Once they have added this much to a full queue, only their keys' names are kept. */
    private static final long EXCESS_BYTES_MAX = 32 << 20;

    private static final int KEY_OVERHEAD_BYTES = 120;

    private final IndexDefinition definition;
    private final ExtensionHost host;
    private final Runnable onScanned;
    private final IndexEngine engine;
    private final FieldExpiries fieldExpiries = new FieldExpiries();

    /** The changed keys that did not fit in the queue. The scan indexes them. */
    private final SequencedSet<String> overflow = new LinkedHashSet<>();

    private long excessBytes;
    private boolean scanning;
    private boolean sliceScheduled;
    private long cursor;
    private long scannedKeys;
    private int changesBesideScan;

    /** Creates an index without documents. */
    LiveIndex(IndexDefinition definition, ExtensionHost host, Runnable onScanned) {
        this.definition = definition;
        this.host = host;
        this.onScanned = onScanned;
        engine = new IndexEngine(definition, host.log(), () -> host.later(this::drained));
    }

    IndexDefinition definition() {
        return definition;
    }

    /** Returns the engine, whose statistics any thread may read. */
    IndexEngine engine() {
        return engine;
    }

    void keyChanged(byte[] key) {
        if (!covers(key)) {
            return;
        }
        if (excessBytes > EXCESS_BYTES_MAX) {
            overflow.add(ByteText.of(key));
        } else {
            update(key, host.nowMillis());
            changesBesideScan += scanning && engine.isBackedUp() ? 1 : 0;
        }
    }

    private boolean covers(byte[] key) {
        for (byte[] prefix : definition.prefixes()) {
            if (prefix.length <= key.length && Arrays.equals(prefix, 0, prefix.length, key, 0, prefix.length)) {
                return true;
            }
        }
        return false;
    }

    private void update(byte[] key, long nowMillis) {
        RawDocument document = copy(key, nowMillis);
        if (engine.isBackedUp()) {
            excessBytes += KEY_OVERHEAD_BYTES + (document == null ? key.length : document.bytes());
        }
        if (document == null) {
            engine.remove(key);
        } else {
            engine.put(document);
        }
    }

    private @Nullable RawDocument copy(byte[] key, long nowMillis) {
        KeyContent content = host.read(key);
        RawDocument document = content == null ? null : RawDocument.copy(definition, key, content, nowMillis);
        fieldExpiries.set(key, document == null ? -1 : document.nextFieldExpiryMillis());
        return document;
    }

    /** Indexes the keys with expired hash fields again, for one slice of time. Returns true once none is left. */
    boolean expireFields() {
        long start = System.nanoTime();
        do {
            byte[] key = fieldExpiries.takeDue(host.nowMillis());
            if (key == null) {
                return true;
            }
            keyChanged(key);
        } while (System.nanoTime() - start < SLICE_NANOS);
        return false;
    }

    /** Returns the index with all reported changes, and without the hash fields that have expired by the given time. */
    CompletableFuture<IndexSnapshot> snapshot(long nowMillis) {
        for (byte[] key = fieldExpiries.takeDue(nowMillis); key != null; key = fieldExpiries.takeDue(nowMillis)) {
            update(key, nowMillis);
        }
        return engine.snapshot();
    }

    boolean isBackedUp() {
        return engine.isBackedUp() && (!scanning || changesBesideScan > CHANGES_BESIDE_SCAN_MAX);
    }

    private void drained() {
        changesBesideScan = 0;
        excessBytes = 0;
        host.resumeWriters();
        scheduleSlice();
    }

    long memoryBytes() {
        return engine.memoryBytes() + fieldExpiries.memoryBytes() + (long) KEY_OVERHEAD_BYTES * overflow.size();
    }

    void close() {
        scanning = false;
        overflow.clear();
        engine.close();
    }

    // ------------------------------------------------------------------ the initial scan

    void startScan() {
        scanning = true;
        scheduleSlice();
    }

    /** Returns whether some keys have yet to be queued: existing ones, or those of the overflow. */
    boolean isScanning() {
        return scanning || !overflow.isEmpty();
    }

    /** Returns the share of the keys that the scan has visited. It is 1 only when the scan has finished. */
    double scannedFraction() {
        double done = (scanning ? scannedKeys : host.keyCount()) - (double) overflow.size();
        return isScanning() ? Math.clamp(done / Math.max(1, host.keyCount()), 0, 0.99) : 1;
    }

    SearchException notBuilt() {
        return new SearchException("TRYAGAIN Index " + definition.name() + " is being built ("
                + (int) (100 * scannedFraction()) + " % of the keys scanned); see percent_indexed in FT.INFO");
    }

    /** Queues all changes and completes the scan on the event loop, or throws {@link #notBuilt} if that takes too long. */
    void finishScan() {
        host.reportChanges();
        Deadline deadline = Deadline.afterMillis(BLOCKING_SCAN_MILLIS_MAX, () -> true);
        while (isScanning()) {
            if (deadline.hasPassed()) {
                throw notBuilt();
            }
            if (engine.isBackedUp()) {
                engine.snapshot()
                        .thenAccept(IndexSnapshot::close)
                        .exceptionally(_ -> null)
                        .join();
            }
            scanStep();
        }
    }

    private void scheduleSlice() {
        if (isScanning() && !sliceScheduled) {
            sliceScheduled = true;
            host.later(this::scanSlice);
        }
    }

    private void scanSlice() {
        sliceScheduled = false;
        long start = System.nanoTime();
        while (isScanning() && !engine.isBackedUp()) {
            scanStep();
            if (System.nanoTime() - start > SLICE_NANOS) {
                scheduleSlice();
                return;
            }
        }
    }

    private void scanStep() {
        if (overflow.isEmpty()) {
            scanKeys();
        } else {
            update(ByteText.bytes(overflow.removeFirst()), host.nowMillis());
        }
        if (!isScanning()) {
            host.later(onScanned);
        }
    }

    private void scanKeys() {
        List<byte[]> keys = new ArrayList<>();
        cursor = host.scanKeys(cursor, KEYS_PER_STEP, keys::add);
        scannedKeys += keys.size();
        for (byte[] key : keys) {
            RawDocument document = covers(key) ? copy(key, host.nowMillis()) : null;
            if (document != null) {
                engine.put(document);
            }
        }
        scanning = cursor != 0;
    }
}
