package dev.vedette.node;

import dev.vedette.net.HostPort;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The hosts of a node's group: those of {@code --peers} that have not been removed, and those that its sentinel knows. Thread-safe. */
final class GroupHosts {

    private final NodeOptions options;
    private final Supplier<GroupSettings> settings;

    /** Null until the node has joined. A founding involves exactly the hosts of {@code --peers}. */
    private volatile @Nullable Map<String, HostPort> sentinels;

    GroupHosts(NodeOptions options, Supplier<GroupSettings> settings) {
        this.options = options;
        this.settings = settings;
    }

    /** Records the other sentinels of the group, by run ID. */
    void update(Map<String, HostPort> known) {
        sentinels = known;
    }

    /** Returns the hosts, sorted and including this one. */
    List<String> all() {
        Map<String, HostPort> known = sentinels;
        if (known == null) {
            return options.peers().hosts();
        }
        Map<String, String> removals = settings.get().removals();
        SortedSet<String> hosts = new TreeSet<>(options.peers().hosts());
        hosts.removeAll(removals.values());
        hosts.add(options.peers().self());
        known.forEach((id, address) -> {
            if (address.port() == options.sentinelPort() && !removals.containsKey(id)) {
                hosts.add(Peers.normalize(address.host()));
            }
        });
        return List.copyOf(hosts);
    }

    boolean hasRemoved(String host) {
        String name = Peers.normalize(host);
        return settings.get().removals().containsValue(name) && !all().contains(name);
    }
}
