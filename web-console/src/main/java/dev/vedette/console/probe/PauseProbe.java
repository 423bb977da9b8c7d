package dev.vedette.console.probe;

import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.net.HostPort;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects CLIENT PAUSE WRITE on masters and lagging replicas whose INFO does not report it. The probe queues a PUBLISH inside MULTI and discards it. Nothing is executed, but a
 * paused server holds the PUBLISH as it would hold a write.
 */
public final class PauseProbe {
    private static final long INTERVAL_MILLIS = 2000;

    /** A probe counts as held if the server has sent a status report this long after it. A server that is only slow sends neither. */
    private static final long HELD_MILLIS = 1000;

    /** The delay after a refused connection or command, so that the probe does not fill the server's log or ACL LOG. */
    private static final long REFUSED_MILLIS = 60_000;

    /** A replica is probed only once it lags this far, or has left the in-sync set. */
    private static final long LAG_SECONDS = 2;

    private static final class Target {
        @Nullable
        NodeSession session;

        boolean busy;
        boolean removed;
        boolean hasResult;
        long nextMillis;

        /** When the oldest PUBLISH without a reply was sent; 0 if there is none. */
        long heldSinceMillis;

        void disconnect() {
            if (session != null) {
                session.close();
                session = null;
            }
        }
    }

    private final Nodes nodes;
    private final DeploymentState state;
    private final LongSupplier clock;
    private final Map<String, Target> targets = new HashMap<>();

    public PauseProbe(Nodes nodes, DeploymentState state, LongSupplier clock) {
        this.nodes = nodes;
        this.state = state;
        this.clock = clock;
    }

    /** Evaluates the pending probes and starts those that are due. */
    public void run(DeploymentView view) {
        Map<String, NodeView> servers = view.nodes().stream()
                .filter(node -> node.isReporting()
                        && (node.role().equals("master")
                                || node.following().lagSeconds() >= LAG_SECONDS
                                || (node.hasLeftInSyncSet()
                                        && node.following().link().equals("up")))
                        && node.info().text("paused_actions").isEmpty())
                .collect(Collectors.toMap(NodeView::id, node -> node));
        List.copyOf(targets.keySet()).stream()
                .filter(id -> !servers.containsKey(id))
                .forEach(this::remove);
        servers.forEach((id, server) -> {
            Target target = targets.computeIfAbsent(id, first -> new Target());
            boolean held = target.heldSinceMillis > 0 && server.seenMillis() - target.heldSinceMillis > HELD_MILLIS;
            state.holdsWrites(id, held);
            target.hasResult |= held;
            if (!target.busy && view.nowMillis() >= target.nextMillis) {
                probe(server, target);
            }
        });
    }

    /** Returns whether the first probe of each server has ended or is held. */
    public boolean hasResults() {
        return targets.values().stream().allMatch(target -> target.hasResult);
    }

    /** Closes the connections. */
    public void close() {
        List.copyOf(targets.keySet()).forEach(this::remove);
    }

    private void remove(String id) {
        Target gone = Objects.requireNonNull(targets.remove(id));
        gone.removed = true;
        gone.disconnect();
        state.holdsWrites(id, false);
    }

    /** Returns whether a client address in MONITOR output belongs to one of the probes. */
    public boolean isProbe(String address) {
        return targets.values().stream()
                .flatMap(target -> Stream.ofNullable(target.session))
                .map(session -> session.connection().localAddress())
                .anyMatch(local -> address.equals(HostPort.of(local).bracketed()));
    }

    private void probe(NodeView server, Target target) {
        target.busy = true;
        NodeSession open = target.session;
        Future<NodeSession> ready = open != null && !open.connection().isClosed()
                ? Future.succeededFuture(open)
                : nodes.connect(server, nodes.loginFor(server)).onSuccess(fresh -> target.session = fresh);
        ready.compose(session -> session.ask("MULTI")
                        .expecting(reply -> "OK".equals(reply.text()))
                        .map(session))
                .onFailure(cause -> target.heldSinceMillis = 0)
                .compose(session -> {
                    target.heldSinceMillis = target.heldSinceMillis > 0 ? target.heldSinceMillis : clock.getAsLong();
                    return session.call(List.of("PUBLISH", "__vedette__:probe", ""))
                            .compose(queued -> {
                                target.heldSinceMillis = 0;
                                return session.ask("DISCARD").map(discarded -> session.unlessError(queued));
                            });
                })
                .onComplete(done -> {
                    boolean refused = ready.failed()
                            || done.cause() instanceof Refusal refusal
                                    && String.valueOf(refusal.getMessage()).contains("NOPERM");
                    target.busy = false;
                    target.hasResult = true;
                    target.nextMillis = clock.getAsLong() + (refused ? REFUSED_MILLIS : INTERVAL_MILLIS);
                    if (done.failed() || target.removed) {
                        target.disconnect();
                    }
                });
    }
}
