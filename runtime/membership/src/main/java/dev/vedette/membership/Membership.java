package dev.vedette.membership;

import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Joins the Hazelcast cluster in the background and retries until it succeeds. The node serves clients in the meantime.
 * Thread-safe.
 */
public final class Membership {

    private static final long RETRY_SECONDS = 5;

    private final HazelcastFile file;
    private final VertxOptions options;
    private final String node;
    private final System.Logger log;
    private final Consumer<HazelcastMember> joined;
    private final CompletableFuture<Boolean> firstAttempt = new CompletableFuture<>();
    private @Nullable HazelcastMember member;
    private boolean ended;
    /** The last failure that was logged. Repeats are logged at verbose level only. */
    private volatile String lastProblem = "";

    private Membership(
            HazelcastFile file,
            VertxOptions options,
            String node,
            System.Logger log,
            Consumer<HazelcastMember> joined) {
        this.file = file;
        this.options = options;
        this.node = node;
        this.log = log;
        this.joined = joined;
    }

    /**
     * Starts joining.
     *
     * @param file the cluster configuration
     * @param options the options of the clustered Vert.x instance
     * @param node this process's {@link dev.vedette.wire.bus.NodeStatus#MEMBER_ATTRIBUTE}; empty unless the process
     *     runs exactly one server
     * @param log receives a line for the success and for each failure
     * @param joined called once, on an event loop of the clustered instance, but not after {@link #end}
     */
    public static Membership begin(
            HazelcastFile file,
            VertxOptions options,
            String node,
            System.Logger log,
            Consumer<HazelcastMember> joined) {
        Membership membership = new Membership(file, options, node, log, joined);
        membership.join();
        return membership;
    }

    private synchronized void join() {
        if (ended) {
            return;
        }
        HazelcastMember.join(file, options, node, log).onSuccess(this::joined).onFailure(failure -> {
            String problem = String.valueOf(failure);
            log.log(
                    problem.equals(lastProblem) ? Level.DEBUG : Level.WARNING,
                    "Cannot join the cluster, trying again every " + RETRY_SECONDS + " s: " + problem);
            lastProblem = problem;
            firstAttempt.complete(false);
            CompletableFuture.delayedExecutor(RETRY_SECONDS, TimeUnit.SECONDS).execute(this::join);
        });
    }

    /** Blocks until the first attempt to join has finished, and returns whether it succeeded. */
    public boolean awaitFirstAttempt() {
        return firstAttempt.join();
    }

    private void joined(HazelcastMember fresh) {
        firstAttempt.complete(true);
        synchronized (this) {
            if (ended) {
                fresh.leave();
                return;
            }
            member = fresh;
        }
        joined.accept(fresh);
    }

    /** Leaves the cluster, or stops trying to join. The future completes once the other members have been notified. */
    public synchronized Future<Void> end() {
        ended = true;
        HazelcastMember leaving = member;
        return leaving == null ? Future.succeededFuture() : leaving.leave();
    }
}
