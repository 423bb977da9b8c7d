package dev.vedette.store.family.server;

import dev.vedette.keyspace.HeldEntries;
import dev.vedette.keyspace.KeyspaceSnapshot;
import dev.vedette.keyspace.SegmentVisitor;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs DEBUG DIGEST of a large dataset on a snapshot. Blocking the event loop for seconds would cause a failover. The
 * event loop, which scans, and a worker, which hashes, take turns.
 */
public record BackgroundDigest(SnapshotEnvironment environment) {

    private static final long BLOCKING_BYTES_MAX = 32 << 20;
    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private record Batch(int database, HeldEntries entries) {}

    void run(Call call) {
        if (!call.mayBlock() || call.keyspace().dataBytes() <= BLOCKING_BYTES_MAX) {
            call.out().simple(DatasetDigest.of(call.keyspace()));
            return;
        }
        Job job = new Job(call);
        call.waitFor(job);
        environment.loop().execute(job::scan);
    }

    private final class Job extends DeferredCall implements SegmentVisitor {
        private final DatasetDigest digest = new DatasetDigest();
        private final List<Batch> visited = new ArrayList<>();
        private final KeyspaceSnapshot snapshot;
        private volatile boolean aborted;

        Job(Call call) {
            super(call, Work.ADMIN);
            snapshot = call.keyspace().beginSnapshot(this);
        }

        @Override
        public void visit(int database, HeldEntries entries) {
            visited.add(new Batch(database, entries));
        }

        @Override
        public void abort() {
            aborted = true;
        }

        void scan() {
            if (aborted || !isWanted()) {
                end(null);
                return;
            }
            boolean last = snapshot.walk(System.nanoTime() + SLICE_NANOS);
            List<Batch> batches = List.copyOf(visited);
            visited.clear();
            environment.workers().execute(() -> {
                try {
                    batches.forEach(this::hash);
                } catch (RuntimeException | Error failure) {
                    environment.log().log(System.Logger.Level.WARNING, "DEBUG DIGEST failed", failure);
                    environment.loop().execute(() -> end(null));
                    return;
                }
                environment.loop().execute(last ? () -> end(digest.result()) : this::scan);
            });
        }

        private void hash(Batch batch) {
            HeldEntries.Reader reader = batch.entries.reader();
            for (Object entry = reader.next(); entry != null && !aborted; entry = reader.next()) {
                digest.addEntry(batch.database, entry);
            }
            batch.entries.release();
        }

        private void end(@Nullable String result) {
            visited.forEach(batch -> batch.entries.release());
            snapshot.end();
            if (aborted) {
                finish("OOM not enough memory for the values that changed during the digest");
            } else if (result == null) {
                finish("ERR could not compute the digest; see the server's log");
            } else {
                complete(out -> out.simple(result));
            }
        }
    }
}
