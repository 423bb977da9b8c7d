package dev.vedette.sentinel.quorum;

import dev.vedette.sentinel.control.Dialer;
import dev.vedette.sentinel.control.HostPort;
import dev.vedette.sentinel.control.NodeLink;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.observe.HostResolver;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.NodeReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The control links to the monitored nodes of one master, and the translation of the map's addresses to theirs. */
final class GroupNodes {

    private static final long LOOKUP_PERIOD_MS = 5000;

    private final Environment environment;
    private final Dialer dialer;
    private final Runnable changed;
    private final Map<Address, NodeLink> links = new LinkedHashMap<>();
    private final Map<HostPort, Address> resolved = new HashMap<>();
    private final Map<HostPort, Long> lookupDueMs = new HashMap<>();

    /** @param changed called after each report, failed poll and host name lookup */
    GroupNodes(Environment environment, Dialer dialer, Runnable changed) {
        this.environment = environment;
        this.dialer = dialer;
        this.changed = changed;
    }

    static List<Address> monitored(Master master) {
        List<Address> all = new ArrayList<>(List.of(master.node().address()));
        master.replicas().forEach(replica -> all.add(replica.address()));
        return all;
    }

    /** Opens and closes links, so that exactly the monitored nodes are polled. */
    void watch(Master master) {
        List<Address> wanted = monitored(master);
        links.forEach((address, link) -> {
            if (!wanted.contains(address)) {
                link.close();
            }
        });
        links.keySet().retainAll(wanted);
        wanted.forEach(address -> links.computeIfAbsent(address, _ -> open(master.linkTo(address))));
    }

    private NodeLink open(LinkId.ToNode node) {
        return new NodeLink(
                dialer,
                new HostPort(node.address().host(), node.address().port()),
                () -> environment.credentials().handshake(node, "control"),
                () -> environment.credentials().name(node, "CONTROL"),
                changed);
    }

    @Nullable
    NodeLink link(Address address) {
        return links.get(address);
    }

    @Nullable
    NodeReport report(Address address) {
        NodeLink link = links.get(address);
        return link == null ? null : link.report();
    }

    /** Returns one report for each reachable node, even if it is monitored under two addresses. */
    List<NodeReport> reports() {
        Map<String, NodeReport> byId = new LinkedHashMap<>();
        forEachReachable((link, report) -> byId.put(report.nodeId(), report));
        return List.copyOf(byId.values());
    }

    void forEachReachable(BiConsumer<NodeLink, NodeReport> action) {
        for (NodeLink link : List.copyOf(links.values())) {
            NodeReport report = link.report();
            if (report != null) {
                action.accept(link, report);
            }
        }
    }

    /** Returns the address of a node in the map, or null while its host name is being resolved. */
    @Nullable
    Address locate(Endpoint endpoint, Master master) {
        HostPort target = HostPort.of(endpoint, environment.encryption() != null);
        for (Address known : monitored(master)) {
            if (known.port() == target.port()
                    && (known.host().equalsIgnoreCase(target.host())
                            || known.ip().equalsIgnoreCase(target.host()))) {
                return known;
            }
        }
        if (HostResolver.isIp(target.host())) {
            return Address.of(target.host(), target.port());
        }
        if (environment.nowMs() >= lookupDueMs.getOrDefault(target, 0L)) {
            lookupDueMs.put(target, environment.nowMs() + LOOKUP_PERIOD_MS);
            environment.hosts().locateOrKeep(target.host(), target.port()).onSuccess(found -> {
                resolved.put(target, found);
                changed.run();
            });
        }
        return resolved.get(target);
    }

    void close() {
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}
