package dev.vedette.store.connection;

import dev.vedette.commands.CommandTable;
import dev.vedette.net.VertxInternals;
import dev.vedette.store.command.Command;
import dev.vedette.store.platform.thread.Doorbell;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.stats.ServerStats;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Manages a server's I/O loops ({@code io-threads}): starts them on demand, distributes sockets according to the {@link
 * IoPolicy}, and exchanges batches with them. Thread: the store's event loop.
 */
final class IoThreads {

    /**
     * The maximum number of sockets recalled from one loop per period, so that moving thousands does not stall the
     * store.
     */
    private static final int RECALLS_MAX = 64;

    /** Vert.x's value for its own loops. */
    private static final long CLOSE_POLL_MILLIS = 5;

    private static final int CLOSE_POLLS_MAX = 200;

    private final Context context;
    private final EventLoop storeLoop;
    private final Instance instance;
    private final Dataset dataset;
    private final ServerStats stats;
    private final CommandTable<Command> commands;
    private final IoPolicy policy;
    private final List<LoopLink> links = new ArrayList<>();
    private final Runnable endIteration = this::endIteration;
    private final Runnable publishBehindReplicas = this::publishBehindReplicas;
    private @Nullable EventLoopGroup group;
    private boolean enabled;
    private boolean publishScheduled;
    private boolean behindReplicas;

    IoThreads(Context context, Instance instance, Dataset dataset, ServerStats stats, CommandTable<Command> commands) {
        this.context = context;
        this.storeLoop = VertxInternals.eventLoop(context);
        this.instance = instance;
        this.dataset = dataset;
        this.stats = stats;
        this.commands = commands;
        this.policy = new IoPolicy(
                instance.config, Runtime.getRuntime().availableProcessors(), System.getenv(IoPolicy.FORCING_VARIABLE));
    }

    /** Starts monitoring the load. */
    void begin() {
        enabled = policy.loops() > 0;
        if (enabled) {
            policy.configure(instance.config);
            instance.config.afterChange(() -> policy.configure(instance.config), "events-per-io-thread");
            context.owner().setPeriodic(IoPolicy.PERIOD_MILLIS, timer -> endPeriod());
        }
    }

    // ------------------------------------------------------------------ socket placement

    /** Records a write and returns whether the socket should be on an I/O loop. */
    boolean wrote(IoPolicy.Activity socket, long bytes) {
        return enabled && policy.wrote(socket, bytes);
    }

    boolean wantsSockets() {
        return policy.usesLoops();
    }

    /** Moves a socket with no unsent output to the loop that has the fewest sockets. */
    void lend(ClientConnection connection, DirectPath home) {
        if (group != null || start()) {
            stats.noteIoThreads(true);
            Collections.min(links, Comparator.comparingInt(LoopLink::sockets)).lend(connection, home);
        }
    }

    private boolean start() {
        EventLoopGroup loops = null;
        try {
            loops = VertxInternals.newEventLoops(
                    context.owner(), policy.loops(), new DefaultThreadFactory("vedette-io", true));
            Doorbell bell = new Doorbell(storeLoop, this::hasReports, this::readReports);
            for (int i = 0; i < policy.loops(); i++) {
                EventLoop loop = loops.next();
                loop.execute(Scheduling::useShortTimeSlice);
                links.add(new LoopLink(dataset.keyspace, commands, storeLoop, bell, loop, this::publishSoon));
            }
        } catch (RuntimeException | LinkageError | OutOfMemoryError refused) {
            enabled = false;
            links.clear();
            if (loops != null) {
                loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            }
            instance.log.log(Level.WARNING, "Cannot start I/O threads; continuing with a single thread", refused);
            return false;
        }
        group = loops;
        instance.log.log(Level.INFO, "Started " + policy.loops() + " I/O threads in addition to the command thread");
        return true;
    }

    private void endPeriod() {
        policy.endPeriod();
        if (!policy.usesLoops()) {
            links.forEach(link -> link.recall(RECALLS_MAX));
        }
        stats.noteIoThreads(hasSockets());
    }

    boolean hasSockets() {
        for (LoopLink link : links) {
            if (link.sockets() > 0) {
                return true;
            }
        }
        return false;
    }

    // ------------------------------------------------------------------ batches

    private boolean hasReports() {
        for (int i = 0; i < links.size(); i++) {
            if (links.get(i).hasReports()) {
                return true;
            }
        }
        return false;
    }

    private void readReports() {
        for (int i = 0; i < links.size(); i++) {
            LoopLink link = links.get(i);
            if (link.hasReports()) {
                link.readReports();
                if (dataset.replication.replicas().isEmpty()) {
                    link.mark();
                    link.publish(); // this I/O loop can write while the next loop's commands run
                }
            }
        }
    }

    private void publishSoon() {
        if (!publishScheduled) {
            publishScheduled = true;
            if (!behindReplicas) {
                storeLoop.execute(endIteration);
            }
        }
    }

    /**
     * Publishes this iteration's orders. A reply must not reach the kernel before its changes reach the replicas'
     * sockets on the store's loop. io_uring submits those writes only in the next iteration, so publishing waits until
     * then if there are replicas.
     */
    private void endIteration() {
        publishScheduled = false;
        links.forEach(LoopLink::mark);
        if (dataset.replication.replicas().isEmpty()) {
            publish();
        } else {
            behindReplicas = true;
            Doorbell.runNextIteration(storeLoop, publishBehindReplicas);
        }
    }

    private void publishBehindReplicas() {
        behindReplicas = false;
        publish();
        if (publishScheduled) {
            storeLoop.execute(endIteration);
        }
    }

    private void publish() {
        links.forEach(LoopLink::publish);
        links.forEach(LoopLink::awaitLoop);
    }

    // ------------------------------------------------------------------ shutdown

    /**
     * Stops the threads once they have closed their sockets, or after one second. The closes must already have been
     * requested.
     */
    Future<Void> stop() {
        enabled = false;
        if (group == null) {
            return Future.succeededFuture();
        }
        Promise<Void> stopped = VertxInternals.promise(context);
        stopWhenEmpty(group, CLOSE_POLLS_MAX, stopped);
        return stopped.future();
    }

    private void stopWhenEmpty(EventLoopGroup loops, int looks, Promise<Void> stopped) {
        if (looks > 0 && hasSockets()) {
            storeLoop.schedule(
                    () -> stopWhenEmpty(loops, looks - 1, stopped), CLOSE_POLL_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).addListener(ended -> stopped.complete());
        }
    }
}
