package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.instance.Timers;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delays the start of a {@link PlannedFailover} while the replication verticle connects to its possible targets, so that writes
 * are not paused during the TCP, TLS and replication handshakes. Runs on the store's event loop.
 */
public final class FailoverPreparation {

    /** The longest delay that an unresponsive replica causes. */
    private static final long WAIT_MILLIS_MAX = 200;

    private record Pending(Runnable then, Timers.Timer limit) {}

    private final ServerClock clock;
    private final ReplicationOutbox outbox;
    private @Nullable Pending pending;

    public FailoverPreparation(ServerClock clock, ReplicationOutbox outbox) {
        this.clock = clock;
        this.outbox = outbox;
    }

    /** Runs {@code then} once, when the preparation has ended. No other may be in progress. */
    public void begin(List<ReplicaProgress> targets, Runnable then) {
        pending = new Pending(then, clock.after(WAIT_MILLIS_MAX, this::end));
        outbox.tell(new ToReplication.PrepareFailover(targets.stream()
                .map(replica -> HostAndPort.create(replica.host(), replica.port()))
                .toList()));
    }

    /** Ends the preparation in progress, if any. */
    public void end() {
        Pending ended = pending;
        pending = null;
        if (ended != null) {
            ended.limit.cancel();
            ended.then.run();
        }
    }
}
