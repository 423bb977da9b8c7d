package dev.vedette.membership;

import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Intercepts Hazelcast's subscription updates and gives the event bus the {@link KnownSubscribers} instead.
 * Thread-safe.
 */
final class BusRoutes implements RegistrationListener {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final KnownSubscribers known;
    private final RegistrationListener bus;

    /** The latest lookup of each address, until its reply or an update arrives. Any other reply may be stale. */
    private final Map<String, Object> lookups = new ConcurrentHashMap<>();

    BusRoutes(KnownSubscribers known, RegistrationListener bus) {
        this.known = known;
        this.bus = bus;
    }

    /**
     * Looks up an address's subscribers. Uses the cached list if there is one, because Hazelcast stalls during
     * membership changes, and updates the bus when Hazelcast replies.
     */
    void lookUp(
            String address,
            Completable<List<RegistrationInfo>> result,
            Consumer<Completable<List<RegistrationInfo>>> hazelcast) {
        List<RegistrationInfo> remembered = known.of(address);
        if (remembered.isEmpty()) {
            read(address, hazelcast)
                    .map(listed -> {
                        List<RegistrationInfo> current = known.of(address);
                        // An empty update can be a failed read, so the waiting messages go to the reply's subscribers.
                        return current.isEmpty() ? listed : current;
                    })
                    .onComplete(result);
        } else {
            result.succeed(remembered);
            refresh(address, hazelcast);
        }
    }

    /** Reads an address's subscribers and updates the bus. Returns Hazelcast's list. */
    Future<List<RegistrationInfo>> refresh(String address, Consumer<Completable<List<RegistrationInfo>>> hazelcast) {
        return read(address, hazelcast).andThen(_ -> notifyBus(address));
    }

    private Future<List<RegistrationInfo>> read(
            String address, Consumer<Completable<List<RegistrationInfo>>> hazelcast) {
        Promise<List<RegistrationInfo>> reply = Promise.promise();
        Object lookup = new Object();
        lookups.put(address, lookup);
        hazelcast.accept((listed, failure) -> {
            synchronized (this) {
                if (lookups.remove(address, lookup) && failure == null) {
                    known.list(address, listed, nowMillis());
                }
            }
            reply.complete(listed, failure);
        });
        return reply.future();
    }

    void locate(String node, NodeInfo place) {
        known.locate(node, place).forEach(this::notifyBus);
    }

    /** Probes the bus ports of the nodes whose subscriptions Hazelcast has lost. Blocks for up to a second. */
    void probe() throws IOException {
        Map<String, InetSocketAddress> ports = new HashMap<>();
        known.inDoubt().forEach((node, place) -> ports.put(node, new InetSocketAddress(place.host(), place.port())));
        Map<InetSocketAddress, PortProbe.Answer> answers = PortProbe.connect(Set.copyOf(ports.values()), TIMEOUT);
        Set<String> changed = new HashSet<>();
        ports.forEach((node, port) -> changed.addAll(
                known.probed(node, answers.getOrDefault(port, PortProbe.Answer.NO_RESPONSE), nowMillis())));
        changed.forEach(this::notifyBus);
    }

    @Override
    public synchronized void registrationsUpdated(RegistrationUpdateEvent event) {
        lookups.remove(event.address());
        known.list(event.address(), event.registrations(), nowMillis());
        notifyBus(event.address());
    }

    @Override
    public void registrationsLost() {
        bus.registrationsLost();
    }

    @Override
    public boolean wantsUpdatesFor(String address) {
        return bus.wantsUpdatesFor(address) || !known.of(address).isEmpty();
    }

    /** Sends the current subscribers to the bus. Synchronized so that an older list never overtakes a newer one. */
    private synchronized void notifyBus(String address) {
        bus.registrationsUpdated(new RegistrationUpdateEvent(address, known.of(address)));
    }

    private static long nowMillis() {
        return Duration.ofNanos(System.nanoTime()).toMillis();
    }
}
