package dev.vedette.console.probe;

import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.NodeView;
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
 * Detects CLIENT PAUSE WRITE on masters whose INFO does not report it. The probe queues a PUBLISH inside MULTI and discards it. Nothing is executed, but a
 * paused server holds the PUBLISH as it would hold a write.
 */
public final class PauseProbe {
    private static final long INTERVAL_MILLIS = 2000;

    /** A probe counts as held if the server has sent a status report this long after it. A server that is only slow sends neither. */
    private static final long HELD_MILLIS = 1000;

    /** The delay after a refused connection or command, so that the probe does not fill the server's log or ACL LOG. */
    private static final long REFUSED_MILLIS = 60_000;

    private static final class Target {
        @Nullable
        NodeSession session;

        boolean busy;
        boolean removed;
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
        Map<String, NodeView> masters = view.nodes().stream()
                .filter(node -> node.isReporting()
                        && node.role().equals("master")
                        && node.info().text("paused_actions").isEmpty())
                .collect(Collectors.toMap(NodeView::id, node -> node));
        for (String id : List.copyOf(targets.keySet())) {
            if (!masters.containsKey(id)) {
                Target gone = Objects.requireNonNull(targets.remove(id));
                gone.removed = true;
                gone.disconnect();
                state.holdsWrites(id, false);
            }
        }
        masters.forEach((id, master) -> {
            Target target = targets.computeIfAbsent(id, first -> new Target());
            state.holdsWrites(
                    id, target.heldSinceMillis > 0 && master.seenMillis() - target.heldSinceMillis > HELD_MILLIS);
            if (!target.busy && view.nowMillis() >= target.nextMillis) {
                probe(master, target);
            }
        });
    }

    /** Returns whether a client address in MONITOR output belongs to one of the probes. */
    public boolean isProbe(String address) {
        return targets.values().stream()
                .flatMap(target -> Stream.ofNullable(target.session))
                .map(session -> session.connection().localAddress())
                .anyMatch(local -> address.equals(HostPort.of(local).bracketed()));
    }

    private void probe(NodeView master, Target target) {
        target.busy = true;
        NodeSession open = target.session;
        Future<NodeSession> ready = open != null && !open.connection().isClosed()
                ? Future.succeededFuture(open)
                : nodes.connect(master, nodes.loginFor(master)).onSuccess(fresh -> target.session = fresh);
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
                    target.nextMillis = clock.getAsLong() + (refused ? REFUSED_MILLIS : INTERVAL_MILLIS);
                    if (done.failed() || target.removed) {
                        target.disconnect();
                    }
                });
    }
}
