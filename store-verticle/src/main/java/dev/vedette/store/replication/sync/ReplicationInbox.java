package dev.vedette.store.replication.sync;

import dev.vedette.bus.local.LocalCodec;
import dev.vedette.bus.local.StreamFeed;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToStore;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.net.VertxInternals;
import dev.vedette.store.command.Scripts;
import dev.vedette.store.persistence.snapshot.Snapshots;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.replication.role.ReplicationReports;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.ServerClock;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;

/** Handles messages and requests from the replication verticle. Runs on the store's event loop. */
public final class ReplicationInbox {

    private final ServerClock clock;
    private final Dataset dataset;
    private final Scripts scripts;
    private final ReplicationOutbox outbox;
    private final Roles roles;
    private final ReplicationReports reports;
    private final MasterConnection master;
    private final Snapshots snapshots;
    private final DatasetReplacement fullSync;
    private final ControlAgent control;
    private final Context context;

    /** @param context the store verticle's context */
    public ReplicationInbox(
            ServerClock clock,
            Dataset dataset,
            Scripts scripts,
            ReplicationOutbox outbox,
            Roles roles,
            ReplicationReports reports,
            MasterConnection master,
            Snapshots snapshots,
            DatasetReplacement fullSync,
            ControlAgent control,
            Context context) {
        this.clock = clock;
        this.dataset = dataset;
        this.scripts = scripts;
        this.outbox = outbox;
        this.roles = roles;
        this.reports = reports;
        this.master = master;
        this.snapshots = snapshots;
        this.fullSync = fullSync;
        this.control = control;
        this.context = context;
    }

    public void take(Message<ToStore> message) {
        if (scripts.mustDefer() && touchesData(message.body())) {
            scripts.afterwards(() -> take(message));
            return;
        }
        clock.tick();
        switch (message.body()) {
            case ToStore.ApplyStream apply -> {
                if (dataset.replication.isReplicaIn(apply.term())) {
                    master.apply(apply.bytes());
                }
            }
            case ToStore.Identify identify -> identify(identify.term(), message);
            case ToStore.ApplyMark mark -> reply(message, "");
            case ToStore.OpenFeed open -> reply(message, new Feed(open.term()));
            case ToStore.StopApplying stop
            when dataset.appendOnly.isReloading() -> message.fail(1, "the append-only file is being loaded");
            case ToStore.StopApplying stop ->
                reply(message, dataset.replication.isReplicaIn(stop.term()) ? master.stop() : outbox.identity());
            case ToStore.OpenStream open -> reply(message, roles.open(open.freshReplid()));
            case ToStore.SnapshotRequest request ->
                snapshots.request(request, this::cut, identity -> reply(message, identity));
            case ToStore.SnapshotCredit credit -> snapshots.credit(credit);
            case ToStore.SnapshotCancel cancel -> snapshots.cancel(cancel);
            case ToStore.SnapshotArrives arrives -> fullSync.arrives(arrives);
            case ToStore.LoadSnapshot load -> fullSync.load(load, answer(message));
            case ToStore.KeepData keep ->
                fullSync.replacedData
                        .keep(keep.tailSaved())
                        .onComplete(_ -> reply(message, ""), failure -> message.fail(1, failure.getMessage()));
            case ToStore.MayKeepWrites(long bytes) ->
                fullSync.replacedData.admitsLostWrites(bytes).onSuccess(admitted -> reply(message, admitted));
            case ToStore.MasterLostData loss -> roles.emptyMaster.judge(loss, keys -> reply(message, keys));
            case ToStore.CountKeys count -> reply(message, dataset.keyspace.size());
            case ToStore.MasterLink link -> {
                boolean wasUp = dataset.replication.isLinkUp();
                reports.take(link);
                control.linkChanged(!wasUp && dataset.replication.isLinkUp() && dataset.control.isManaged());
            }
            case ToStore report -> reports.take(report);
        }
    }

    private void identify(long term, Message<ToStore> message) {
        CopyIdentity identity = dataset.replication.isReplicaIn(term) ? control.identity() : null;
        if (identity == null) {
            message.fail(1, "the role has changed");
        } else {
            reply(message, identity);
        }
    }

    /** Applies the master's stream by direct calls, bypassing the event bus. */
    private final class Feed implements StreamFeed {
        private final long term;
        private final Handler<Buffer> taking = this::apply;

        Feed(long term) {
            this.term = term;
        }

        @Override
        public boolean isReady() {
            return VertxInternals.eventLoop(context).inEventLoop() && !scripts.mustDefer();
        }

        @Override
        public void take(Buffer bytes) {
            // Timers and tasks that the commands start must use the store's context.
            VertxInternals.dispatch(context, bytes, taking);
        }

        private void apply(Buffer bytes) {
            clock.tick();
            if (dataset.replication.isReplicaIn(term)) {
                master.apply(bytes);
            }
        }
    }

    /** Returns whether the message must wait until no script is running. */
    private static boolean touchesData(ToStore message) {
        return switch (message) {
            case ToStore.ApplyStream apply -> true;
            case ToStore.ApplyMark mark -> true;
            case ToStore.StopApplying stop -> true;
            case ToStore.OpenStream open -> true;
            case ToStore.SnapshotRequest request -> true;
            case ToStore.LoadSnapshot load -> true;
            case ToStore.KeepData keep -> true;
            case ToStore other -> false;
        };
    }

    private static Promise<StreamIdentity> answer(Message<ToStore> message) {
        Promise<StreamIdentity> loaded = Promise.promise();
        loaded.future().onComplete(at -> reply(message, at), failure -> message.fail(1, failure.getMessage()));
        return loaded;
    }

    private static void reply(Message<ToStore> message, Object answer) {
        message.reply(answer, LocalCodec.OPTIONS);
    }

    /**
     * Fixes a snapshot point at the current offset. The next change starts with a SELECT, for replicas that join here.
     */
    private Snapshots.Cut cut() {
        outbox.sendChanges();
        boolean replica = dataset.replication.isReplica();
        dataset.changes.forgetSelected();
        return new Snapshots.Cut(outbox.identity(), replica ? master.database() : 0, dataset.changes.hasLocalWrites());
    }
}
