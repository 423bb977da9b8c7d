package dev.vedette.membership;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.bus.remote.StatusPace;
import dev.vedette.store.StoreVerticle;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Represents a server in the Hazelcast cluster. Publishes its {@link NodeStatus} at its {@link StatusPace}, and immediately on
 * request or when its role or master link changes. Also executes the console's {@link NodeCommand} requests.
 *
 * <p>A hung node publishes nothing, so other members see it as unresponsive. Runs on the clustered Vert.x instance's
 * event loop; {@link #publishNow} may be called from any thread.
 */
public final class ServerPresence {

    private final Vertx vertx;
    private final MemberBus bus;
    private final String node;
    private final StoreVerticle store;
    private final StatusPace pace;
    private final System.Logger log;
    private final List<MemberBus.Subscription> hearings = new ArrayList<>();
    private long timer;
    private volatile boolean infoPending;

    private ServerPresence(
            Vertx vertx, String node, StoreVerticle store, BooleanSupplier groupRests, System.Logger log) {
        pace = new StatusPace(groupRests);
        this.vertx = vertx;
        this.bus = MemberBus.of(vertx);
        this.node = node;
        this.store = store;
        this.log = log;
    }

    /**
     * Starts publishing.
     *
     * @param vertx the clustered instance, which may be shared by several nodes in one process
     * @param node the node's {@code host:port}
     * @param groupRests returns true while the server's group of nodes is healthy and unused; thread-safe
     */
    public static ServerPresence begin(
            Vertx vertx, String node, StoreVerticle store, BooleanSupplier groupRests, System.Logger log) {
        ServerPresence presence = new ServerPresence(vertx, node, store, groupRests, log);
        presence.begin();
        return presence;
    }

    private void begin() {
        hearings.add(bus.onStatusRequest(this::publishNow));
        hearings.add(bus.answer(
                new NodeAddresses(node).command(),
                command -> store.ask(command.arguments(), command.user(), command.password())));
        timer = vertx.setPeriodic(0, StatusPace.TICK_MILLIS, _ -> {
            if (pace.tick()) {
                publish();
            }
        });
    }

    /** Publishes the node's current status. */
    public void publishNow() {
        pace.wake();
        publish();
    }

    private void publish() {
        if (infoPending) {
            return; // The pending INFO request will return the current status.
        }
        infoPending = true;
        store.info().onComplete(answer -> {
            infoPending = false;
            if (answer.succeeded()) {
                bus.publish(
                        NodeStatus.ADDRESS,
                        new NodeStatus(
                                node, NodeStatus.SERVER, System.currentTimeMillis(), pace.announce(answer.result())));
            } else {
                log.log(Level.DEBUG, "Cannot get this server's status for the event bus: " + answer.cause());
            }
        });
    }

    /** Stops publishing and stops handling requests. */
    public void close() {
        vertx.cancelTimer(timer);
        hearings.forEach(MemberBus.Subscription::end);
    }
}
