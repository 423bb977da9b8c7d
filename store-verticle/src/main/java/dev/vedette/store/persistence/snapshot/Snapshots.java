package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.ERROR;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToReplication.SnapshotDone;
import dev.vedette.bus.local.ToStore.SnapshotCancel;
import dev.vedette.bus.local.ToStore.SnapshotCredit;
import dev.vedette.bus.local.ToStore.SnapshotRequest;
import dev.vedette.bus.local.ToStore.SnapshotTarget;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.state.disk.PersistenceState.SnapshotProgress;
import dev.vedette.syntax.SpelledPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the snapshots that the replication verticle requests through {@link dev.vedette.bus.local.ToStore}. Several may
 * run at once, each with its own snapshot point. Runs on the event loop.
 */
public final class Snapshots {

    private record Active(Runnable cancel, @Nullable StreamSink stream) {}

    private final Keyspace keyspace;
    private final ServerConfig config;
    private final PersistenceState state;
    private final SnapshotEnvironment environment;
    private final Saving saving;
    private final Consumer<ToReplication> out;
    private final Map<Long, Active> active = new HashMap<>();
    /** Snapshots that this server cancelled, and whose receivers must be notified. */
    private final Set<Long> broken = new HashSet<>();

    /** @param out receives the snapshots' chunks and completion records */
    public Snapshots(
            Keyspace keyspace,
            ServerConfig config,
            PersistenceState state,
            SnapshotEnvironment environment,
            Saving saving,
            Consumer<ToReplication> out) {
        this.keyspace = keyspace;
        this.config = config;
        this.state = state;
        this.environment = environment;
        this.saving = saving;
        this.out = out;
    }

    /**
     * The replication position at a snapshot point.
     *
     * @param database the value of repl-stream-db. On a replica it is the database that the master selected. On a
     *     master it is 0, because the next change starts with a SELECT.
     */
    public record Cut(StreamIdentity identity, int database, boolean localWrites) {
        ReplicationPoint point() {
            return new ReplicationPoint(identity.replid(), identity.offset(), database, localWrites);
        }
    }

    /**
     * Starts a snapshot. With target FILE it first waits for a running background save.
     *
     * @param cut called at the snapshot point; returns the position and makes the next change start with a SELECT
     * @param begun receives that position before the first chunk
     */
    public void request(SnapshotRequest request, Supplier<Cut> cut, Consumer<StreamIdentity> begun) {
        if (active.containsKey(request.snapshotId())) {
            throw new IllegalArgumentException("snapshot " + request.snapshotId() + " was already requested");
        }
        if (request.target() == SnapshotTarget.STREAM) {
            stream(request, cut.get(), begun);
        } else {
            file(request, cut, begun);
        }
    }

    private void stream(SnapshotRequest request, Cut cut, Consumer<StreamIdentity> begun) {
        long id = request.snapshotId();
        StreamSink sink = new StreamSink(id, request.creditBytes(), environment.loop(), out);
        DumpStyle style = DumpStyle.now(config, state, keyspace, environment, cut.point(), false);
        SnapshotContents contents = request.contents();
        AtomicLong written = new AtomicLong();
        Snapshot snapshot = Snapshot.of(
                contents.hasKeys() ? keyspace : Keyspace.of(1),
                style.of(contents),
                sink,
                environment,
                written::set,
                failure -> ended(id, failure));
        active.put(id, new Active(snapshot::cancel, sink));
        state.streamStarted(new SnapshotProgress(environment.wallMillis().getAsLong(), snapshot.keys(), written::get));
        begun.accept(cut.identity());
        snapshot.start();
    }

    private void ended(long id, @Nullable Throwable failure) {
        active.remove(id);
        state.streamEnded(keyspace.copyOnWriteBytes());
        if (broken.remove(id)) {
            out.accept(new SnapshotDone(id, "cancelled by FLUSHALL", null));
        } else if (failure == null) {
            out.accept(new SnapshotDone(id, null, null));
        } else if (!(failure instanceof InterruptedException)) {
            if (!(failure instanceof IOException)) {
                environment.log().log(ERROR, "Bug while sending a snapshot", failure);
            }
            out.accept(new SnapshotDone(id, String.valueOf(failure.getMessage()), null));
        }
    }

    private void file(SnapshotRequest request, Supplier<Cut> cut, Consumer<StreamIdentity> begun) {
        long id = request.snapshotId();
        active.put(id, new Active(() -> {}, null));
        Runnable cancel = saving.saveForReplicas(
                () -> {
                    Cut at = cut.get();
                    begun.accept(at.identity());
                    return at.point();
                },
                (error, file) -> {
                    if (active.remove(id) != null) {
                        out.accept(error == null ? done(id, file) : new SnapshotDone(id, error, null));
                    }
                });
        active.computeIfPresent(id, (key, mine) -> new Active(cancel, null));
    }

    private static SnapshotDone done(long id, Path file) {
        try {
            return new SnapshotDone(id, null, SpelledPath.of(file));
        } catch (IOException e) {
            return new SnapshotDone(id, String.valueOf(e.getMessage()), null);
        }
    }

    /** Grants a streamed snapshot more flow-control credit. */
    public void credit(SnapshotCredit credit) {
        Active one = active.get(credit.snapshotId());
        StreamSink stream = one == null ? null : one.stream;
        if (stream != null) {
            stream.grant(credit.bytes());
        }
    }

    /** Cancels a snapshot and deletes its output. No completion record is sent. */
    public void cancel(SnapshotCancel cancel) {
        Active one = active.get(cancel.snapshotId());
        if (one != null) {
            if (one.stream == null) {
                active.remove(cancel.snapshotId());
            }
            one.cancel.run();
        }
    }

    /** Cancels all snapshots, because the server stops. */
    public void cancelAll() {
        Map.copyOf(active).values().forEach(one -> one.cancel.run());
    }

    /** Aborts streamed snapshots after FLUSHALL has made them obsolete. Their replicas are notified and retry. */
    public void afterFlushAll() {
        for (Map.Entry<Long, Active> one : Map.copyOf(active).entrySet()) {
            if (one.getValue().stream != null) {
                broken.add(one.getKey());
                one.getValue().cancel.run();
            }
        }
    }

    /** Returns whether any snapshot is running or queued. */
    public boolean isActive() {
        return !active.isEmpty();
    }
}
