package dev.vedette.launcher.cluster;

import dev.vedette.launcher.cluster.PortProbe.Answer;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Who listens at which address of the event bus: those that Hazelcast lists, and those that it has lost while their process lives.
 *
 * <p>Messages travel from process to process without Hazelcast, which only keeps the subscriptions. It loses them in a cut, and
 * many members need most of a minute to merge again. A subscription that is no longer listed has <em>lapsed</em>, and its node's port
 * decides: it counts while that takes connections, rests while it is silent, and is forgotten when it refuses.
 *
 * <p>No I/O and no clock. Thread: any.
 */
final class KnownSubscribers {

    /** A node that can be reached for so long and is not listed again has unsubscribed. */
    static final long UNLISTED_MILLIS_MAX = TimeUnit.MINUTES.toMillis(2);

    static final long SILENT_MILLIS_MAX = TimeUnit.HOURS.toMillis(6);

    private record Subscription(String address, RegistrationInfo registration) {
        String node() {
            return registration.nodeId();
        }
    }

    private record Lapse(boolean reachable, long sinceMillis) {}

    private final Map<String, List<RegistrationInfo>> listed = new HashMap<>();
    private final Map<Subscription, Lapse> lapsed = new HashMap<>();
    private final Map<String, NodeInfo> places = new HashMap<>();

    /** Takes what Hazelcast says of an address. */
    synchronized void list(String address, List<RegistrationInfo> now, long nowMillis) {
        for (RegistrationInfo before : listed.getOrDefault(address, List.of())) {
            if (!now.contains(before) && places.containsKey(before.nodeId())) {
                lapsed.put(new Subscription(address, before), new Lapse(true, nowMillis));
            }
        }
        now.forEach(registration -> lapsed.remove(new Subscription(address, registration)));
        listed.compute(address, (same, before) -> now.isEmpty() ? null : List.copyOf(now));
        forgetReplaced();
    }

    /** Those to whom a message for that address goes. */
    synchronized List<RegistrationInfo> of(String address) {
        Set<RegistrationInfo> all = new LinkedHashSet<>(listed.getOrDefault(address, List.of()));
        lapsed.forEach((subscription, lapse) -> {
            if (lapse.reachable && subscription.address.equals(address)) {
                all.add(subscription.registration);
            }
        });
        return List.copyOf(all);
    }

    /** This process has unsubscribed. */
    synchronized void remove(String address, RegistrationInfo own) {
        lapsed.remove(new Subscription(address, own));
        listed.computeIfPresent(
                address,
                (same, before) ->
                        before.stream().filter(other -> !other.equals(own)).toList());
    }

    /** Notes where a node's bus listens, which never changes; returns the addresses whose subscribers change by that. */
    synchronized Set<String> locate(String node, NodeInfo place) {
        places.put(node, place);
        return forgetReplaced();
    }

    synchronized @Nullable NodeInfo placeOf(String node) {
        return places.get(node);
    }

    /** A process that has taken over the port of a lapsed one would get each message twice. */
    private Set<String> forgetReplaced() {
        Set<String> changed = new HashSet<>();
        for (Subscription subscription : List.copyOf(lapsed.keySet())) {
            NodeInfo place = places.get(subscription.node());
            for (RegistrationInfo other : listed.getOrDefault(subscription.address, List.of())) {
                if (place != null && place.equals(places.get(other.nodeId()))) {
                    lapsed.remove(subscription);
                    changed.add(subscription.address);
                }
            }
        }
        return changed;
    }

    /** The nodes whose ports are to be asked. */
    synchronized Map<String, NodeInfo> inDoubt() {
        Map<String, NodeInfo> nodes = new HashMap<>(places);
        nodes.keySet()
                .retainAll(lapsed.keySet().stream().map(Subscription::node).toList());
        return nodes;
    }

    /** Takes what a node's port did; returns the addresses whose subscribers change by that. */
    synchronized Set<String> probed(String node, Answer answer, long nowMillis) {
        Set<String> changed = new HashSet<>();
        boolean reachable = answer != Answer.SILENCE;
        long millisMax = reachable ? UNLISTED_MILLIS_MAX : SILENT_MILLIS_MAX;
        Map.copyOf(lapsed).forEach((subscription, lapse) -> {
            if (!subscription.node().equals(node)) {
                return;
            }
            if (answer != Answer.REFUSED && lapse.reachable != reachable) {
                lapsed.put(subscription, new Lapse(reachable, nowMillis));
                changed.add(subscription.address);
            } else if (answer == Answer.REFUSED || nowMillis - lapse.sinceMillis > millisMax) {
                lapsed.remove(subscription);
                changed.add(subscription.address);
            }
        });
        return changed;
    }

    /** Forgets where those nodes are that are neither members nor subscribers. */
    synchronized void forgetPlacesBut(List<String> members) {
        Set<String> needed = new HashSet<>(members);
        listed.values().forEach(registrations -> registrations.forEach(one -> needed.add(one.nodeId())));
        lapsed.keySet().forEach(subscription -> needed.add(subscription.node()));
        places.keySet().retainAll(needed);
    }
}
