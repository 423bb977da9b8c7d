package dev.vedette.store.family.server;

import dev.vedette.keyspace.HeldEntries;
import dev.vedette.keyspace.KeyspaceSnapshot;
import dev.vedette.keyspace.SegmentVisitor;
import dev.vedette.store.command.BlockedClients;
import dev.vedette.store.command.Call;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.state.session.EndlessWait;
import dev.vedette.store.state.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs DEBUG DIGEST of a large dataset on a snapshot. Blocking the event loop for seconds would cause a failover. The
 * event loop, which scans, and a worker, which hashes, take turns.
 */
public final class BackgroundDigest {

    private static final long BLOCKING_BYTES_MAX = 32 << 20;
    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private record Batch(int database, HeldEntries entries) {}

    private final BlockedClients blocked;
    private final SnapshotEnvironment environment;

    public BackgroundDigest(BlockedClients blocked, SnapshotEnvironment environment) {
        this.blocked = blocked;
        this.environment = environment;
    }

    void run(Call call) {
        if (!call.mayBlock() || call.keyspace().dataBytes() <= BLOCKING_BYTES_MAX) {
            call.out().simple(DatasetDigest.of(call.keyspace()));
            return;
        }
        Job job = new Job(call);
        call.waitFor(job);
        environment.loop().execute(job::scan);
    }

    private final class Job extends EndlessWait implements SegmentVisitor {
        private final DatasetDigest digest = new DatasetDigest();
        private final List<Batch> visited = new ArrayList<>();
        private final Session session;
        private final KeyspaceSnapshot snapshot;
        private volatile boolean aborted;

        Job(Call call) {
            session = call.session();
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
            if (aborted || session.waiting() != this) {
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
            if (session.waiting() != this) {
                return;
            }
            if (aborted) {
                blocked.endWait(session, "OOM not enough memory for the values that changed during the digest");
            } else if (result == null) {
                blocked.endWait(session, "ERR could not compute the digest; see the server's log");
            } else {
                session.replies().simple(result);
                blocked.endWait(session);
            }
        }
    }
}
