package dev.vedette.membership;

import dev.vedette.membership.PortProbe.Answer;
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
 * Tracks the subscribers of each event bus address: those that Hazelcast lists, plus those it has lost although their
 * process is alive.
 *
 * <p>Messages travel directly between processes; Hazelcast only stores the subscriptions. It loses them in a network
 * partition, and a large cluster needs most of a minute to merge again. A subscription that is no longer listed has
 * <em>lapsed</em>, and probes of its node's port decide its fate. It stays active while the port accepts connections,
 * is suspended while the port is unresponsive, and is dropped when the port refuses.
 *
 * <p>Does no I/O and reads no clock. Thread-safe.
 */
final class KnownSubscribers {

    /** A node that stays reachable this long without being listed again is assumed to have unsubscribed. */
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

    /** Records Hazelcast's current list of subscribers for an address. */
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

    /** Returns the subscribers that should receive messages for the address. */
    synchronized List<RegistrationInfo> of(String address) {
        Set<RegistrationInfo> all = new LinkedHashSet<>(listed.getOrDefault(address, List.of()));
        lapsed.forEach((subscription, lapse) -> {
            if (lapse.reachable && subscription.address.equals(address)) {
                all.add(subscription.registration);
            }
        });
        return List.copyOf(all);
    }

    synchronized Set<String> addresses() {
        Set<String> addresses = new HashSet<>(listed.keySet());
        lapsed.keySet().forEach(subscription -> addresses.add(subscription.address));
        return addresses;
    }

    /** Removes one of this process's own subscriptions. */
    synchronized void remove(String address, RegistrationInfo own) {
        lapsed.remove(new Subscription(address, own));
        listed.computeIfPresent(
                address,
                (same, before) ->
                        before.stream().filter(other -> !other.equals(own)).toList());
    }

    /** Records a node's bus address, which never changes. Returns the event bus addresses whose subscribers changed. */
    synchronized Set<String> locate(String node, NodeInfo place) {
        places.put(node, place);
        return forgetReplaced();
    }

    synchronized @Nullable NodeInfo placeOf(String node) {
        return places.get(node);
    }

    /**
     * Drops lapsed subscriptions whose port now belongs to a new node, which would otherwise get each message twice.
     */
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

    /** Returns the nodes with lapsed subscriptions, whose ports must be probed. */
    synchronized Map<String, NodeInfo> inDoubt() {
        Map<String, NodeInfo> nodes = new HashMap<>(places);
        nodes.keySet()
                .retainAll(lapsed.keySet().stream().map(Subscription::node).toList());
        return nodes;
    }

    /** Records the result of probing a node's port. Returns the event bus addresses whose subscribers changed. */
    synchronized Set<String> probed(String node, Answer answer, long nowMillis) {
        Set<String> changed = new HashSet<>();
        boolean reachable = answer != Answer.NO_RESPONSE;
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

    /** Forgets the bus addresses of nodes that are neither members nor subscribers. */
    synchronized void forgetPlacesBut(List<String> members) {
        Set<String> needed = new HashSet<>(members);
        listed.values().forEach(registrations -> registrations.forEach(one -> needed.add(one.nodeId())));
        lapsed.keySet().forEach(subscription -> needed.add(subscription.node()));
        places.keySet().retainAll(needed);
    }
}
