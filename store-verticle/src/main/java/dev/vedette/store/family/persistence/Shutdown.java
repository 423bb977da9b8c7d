package dev.vedette.store.family.persistence;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.controller.Handover;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.persistence.aof.AppendOnlyFile;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.replication.role.HandoverPause;
import dev.vedette.store.replication.role.PlannedFailover;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Graceful shutdown: a {@link Handover} waits for replicas, unsent replies and a failover in progress, for at most
 * {@code shutdown-timeout}. The server then saves and signals the process to exit. Runs on the event loop.
 */
public final class Shutdown implements Handover.Successor {

    /** The options of SHUTDOWN. */
    public enum Option {
        /** Save even without save points. */
        SAVE,
        /** Do not save even with save points. */
        NOSAVE,
        /** Do not wait for replicas or unsent replies. */
        NOW,
        /** Exit even if a save fails. */
        FORCE,
        /** Valkey refuses such a shutdown only for a master in cluster mode, so it has no effect here. */
        SAFE,
        /** Valkey supports this only in cluster mode. The command refuses it, and a signal ignores it. */
        FAILOVER;

        /** Returns the option's name in lower case. */
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final Dispatcher dispatcher;
    private final Roles roles;
    private final PlannedFailover failover;
    private final Handover handover;
    private final Saving saving;
    private final AppendOnlyFile appendOnly;
    private final ShutdownPort port;
    private final UnsentReplies replies;
    private final List<DeferredCall> callers = new ArrayList<>();
    private Runnable onSaved = () -> {};
    private Set<Option> options = Set.of();
    /** Deadline for replicas to catch up, as Unix time in milliseconds; 0 if no shutdown is waiting. */
    private long deadlineMillis;

    private boolean completed;
    /** True while DEBUG PAUSE-CRON defers shutdown signals. */
    private boolean paused;

    private @Nullable Set<Option> postponed;

    /**
     * Creates an idle instance.
     *
     * @param saving writes the final RDB file
     * @param appendOnly is fsynced before the exit
     * @param port is notified when a shutdown completes or is cancelled
     */
    public Shutdown(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            Dispatcher dispatcher,
            Roles roles,
            PlannedFailover failover,
            Saving saving,
            AppendOnlyFile appendOnly,
            ShutdownPort port) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.dispatcher = dispatcher;
        this.saving = saving;
        this.appendOnly = appendOnly;
        this.port = port;
        this.roles = roles;
        this.failover = failover;
        handover = new Handover(
                instance.clock::tick,
                instance.clock::after,
                new HandoverPause(clients.pauses, Pauses.Purpose.SHUTDOWN, roles),
                this);
        replies = new UnsentReplies(clients.registry);
    }

    /** Sets the action that runs when the final save is over and the server is about to exit. */
    public void onSaved(Runnable action) {
        onSaved = action;
    }

    private void log(System.Logger.Level level, String text) {
        instance.log.log(level, text);
    }

    /** Handles SHUTDOWN. The client blocks and gets a reply only if the shutdown fails or is aborted. */
    void ask(Call call, Set<Option> wanted) {
        start(wanted);
        if (isStarted()) {
            callers.add(call.defer(DeferredCall.Work.ADMIN));
        } else {
            call.fail(FAILED);
        }
    }

    /** Starts a shutdown for a signal. Does nothing if one is in progress. */
    public void begin(Set<Option> wanted) {
        if (paused) {
            postponed = wanted;
        } else {
            start(wanted);
        }
    }

    /** Handles DEBUG PAUSE-CRON: while paused, a shutdown signal is deferred until the pause ends. */
    public void pauseSignals(Call call) {
        paused = !call.args().is(2, "0");
        Set<Option> wanted = postponed;
        call.out().ok();
        if (!paused && wanted != null) {
            postponed = null;
            start(wanted);
        }
    }

    private void start(Set<Option> wanted) {
        if (isStarted()) {
            return;
        }
        options = wanted;
        log(WARNING, "User requested shutdown...");
        failover.skipIndexWait();
        long timeoutMillis = instance.config.getLong("shutdown-timeout") * 1000;
        replies.record();
        if (wanted.contains(Option.NOW)
                || timeoutMillis == 0
                || isCurrent() && (dispatcher.scripts().isBusy() || !roles.hasWorkers())) {
            finish();
            return;
        }
        deadlineMillis = instance.clock.nowMillis() + timeoutMillis;
        handover.begin(new Handover.Limits(0, timeoutMillis, Long.MAX_VALUE, true));
    }

    /** Ends the server at once without saving, as DEBUG SEGFAULT does. Returns only if the server is embedded. */
    public void crash(int status) {
        port.crash(status);
    }

    /** Returns true if a shutdown is in progress or has completed. */
    public boolean isStarted() {
        return deadlineMillis != 0 || completed;
    }

    /** Returns the remaining time to wait for replicas, or -1 if no shutdown is waiting. Shown in INFO server. */
    public long millisecondsLeft() {
        return deadlineMillis == 0 ? -1 : Math.max(0, deadlineMillis - instance.clock.nowMillis());
    }

    @Override
    public void entered(Handover.State state) {
        if (state == Handover.State.CATCHING_UP) {
            replies.record();
            if (clients.pauses.isOnlyFor(Pauses.Purpose.SHUTDOWN)) {
                dataset.ackRequests.ask();
            }
            String awaited = laggingReplicas().isEmpty() ? "unsent replies" : "replicas";
            log(INFO, "Waiting for " + awaited + " before shutting down.");
        } else if (state == Handover.State.SWITCHING) {
            finish();
        }
    }

    /** A busy script may keep replies from being released, and a failover from ending. */
    @Override
    public boolean isCurrent() {
        return laggingReplicas().isEmpty()
                && (dispatcher.scripts().isBusy() || replies.areSent() && !failover.isInProgress());
    }

    private List<ReplicaProgress> laggingReplicas() {
        List<ReplicaProgress> lagging = new ArrayList<>();
        for (ReplicaProgress replica : dataset.replication.replicas().values()) {
            if (replica.ackOffset() != dataset.changes.offset()) {
                lagging.add(replica);
            }
        }
        return lagging;
    }

    /** Handles SHUTDOWN ABORT. Returns false if no shutdown was in progress or deferred. */
    boolean abort() {
        if (!isStarted() && postponed == null) {
            return false;
        }
        postponed = null;
        cancel();
        log(INFO, "Shutdown manually aborted.");
        return true;
    }

    private void finish() {
        logReplicaLag();
        if (!saveIfRequired()
                || !appendOnly.finish() && !options.contains(Option.FORCE) && !options.contains(Option.NOSAVE)) {
            log(WARNING, "Errors trying to shut down the server. Check the logs for more information.");
            cancel();
            return;
        }
        completed = true;
        dataset.extensions.saveCaches();
        onSaved.run();
        port.end();
    }

    private void logReplicaLag() {
        int all = dataset.replication.replicas().size();
        List<ReplicaProgress> lagging = laggingReplicas();
        for (ReplicaProgress replica : lagging) {
            long lagSeconds = replica.status() == ReplicaStatus.ONLINE
                    ? instance.clock.nowMillis() / 1000 - replica.ackMillis() / 1000
                    : 0;
            log(
                    WARNING,
                    "Lagging replica " + replica.host() + ":" + replica.port() + " reported offset "
                            + (dataset.changes.offset() - replica.ackOffset()) + " behind master, lag=" + lagSeconds
                            + ", state=" + replica.status().name().toLowerCase(Locale.ROOT) + ".");
        }
        if (all > 0) {
            log(INFO, all - lagging.size() + " of " + all + " replicas are in sync when shutting down.");
        }
    }

    /** Writes the final RDB file if one is required. Returns true if the server may exit. */
    private boolean saveIfRequired() {
        if (dataset.persistence.isSnapshotInProgress()) {
            log(WARNING, "Cancelling the RDB snapshot in progress for the shutdown.");
            saving.cancel();
        }
        boolean wanted = options.contains(Option.SAVE) || saving.hasSavePoints();
        // Never save while loading: partial or outdated data must not overwrite a complete file or one received from
        // the master.
        if (!wanted || options.contains(Option.NOSAVE) || dataset.persistence.isLoading()) {
            saving.finishReceived();
            return true;
        }
        log(INFO, "Saving the final RDB snapshot before exiting.");
        if (saving.save()) {
            return true;
        }
        boolean anyway = options.contains(Option.FORCE) || isDumpRedundant();
        log(WARNING, "Error trying to save the DB" + (anyway ? ". Exit anyway." : ", can't exit."));
        if (!anyway) {
            log(WARNING, "Fix the disk and stop the server again. SHUTDOWN FORCE exits without the unsaved changes.");
        }
        return anyway;
    }

    /** The next start loads a complete AOF and ignores the dump. A server without a write quorum still refuses, as Redis does. */
    private boolean isDumpRedundant() {
        return dataset.control.hasWriteQuorum()
                && !options.contains(Option.SAVE)
                && dataset.appendOnly.progress.isOn()
                && dataset.appendOnly.writeError() == null;
    }

    private void cancel() {
        deadlineMillis = 0;
        options = Set.of();
        handover.end();
        port.cancelled();
        List<DeferredCall> failed = List.copyOf(callers);
        callers.clear();
        failed.forEach(caller -> caller.finish(FAILED));
    }
}
