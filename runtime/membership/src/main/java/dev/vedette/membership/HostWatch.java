package dev.vedette.membership;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.internal.util.AddressUtil;
import dev.vedette.membership.PortProbe.Answer;
import dev.vedette.net.HostNames;
import dev.vedette.net.LocalPorts;
import io.vertx.core.Promise;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Logs which configured hosts this process cannot reach, and why. Uses the cluster's member list, and probes the ports
 * of hosts that have no member. Runs on its own thread.
 */
final class HostWatch {

    private static final long PERIOD_SECONDS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final HazelcastInstance hazelcast;
    private final MemberSearch search;
    private final ClusterManager busNodes;
    private final System.Logger log;
    private final UnreachedHosts unreached = new UnreachedHosts();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread made = new Thread(work, "vedette-host-watch");
        made.setDaemon(true);
        return made;
    });
    /** Members whose event bus has been reached. They are not probed again while they remain members. */
    private final Set<String> reached = new HashSet<>();

    private HostWatch(HazelcastInstance hazelcast, MemberSearch search, ClusterManager busNodes, System.Logger log) {
        this.hazelcast = hazelcast;
        this.search = search;
        this.busNodes = busNodes;
        this.log = log;
    }

    static HostWatch begin(
            HazelcastInstance hazelcast, MemberSearch search, ClusterManager busNodes, System.Logger log) {
        HostWatch watch = new HostWatch(hazelcast, search, busNodes, log);
        watch.thread.scheduleWithFixedDelay(watch::check, 1, PERIOD_SECONDS, TimeUnit.SECONDS);
        return watch;
    }

    void end() {
        thread.shutdownNow();
    }

    private void check() {
        try {
            for (String line : unreached.now(problems())) {
                log.log(Level.WARNING, line);
            }
        } catch (HazelcastInstanceNotActiveException leaving) {
            log.log(Level.DEBUG, "Skipping the host check: this process has left the Hazelcast cluster");
        } catch (IOException | RuntimeException e) {
            log.log(Level.DEBUG, "Cannot check which hosts are reachable: " + e);
        }
    }

    /** Returns a description of the problem for each configured host that is unreachable. */
    private Map<String, String> problems() throws IOException {
        Map<InetAddress, String> members = new HashMap<>();
        Collection<Member> all = hazelcast.getCluster().getMembers();
        Map<String, Integer> unreachableBuses = unreachableBuses(all);
        for (Member member : all) {
            Integer unreachable = unreachableBuses.get(String.valueOf(member.getAttribute(HazelcastMember.BUS_NODE)));
            String problem = unreachable == null
                    ? ""
                    : "its event bus at port " + unreachable + " is unreachable; check the firewall";
            members.merge(member.getAddress().getInetAddress(), problem, (one, other) -> one.isEmpty() ? other : one);
        }
        Map<InetAddress, Map<Integer, Answer>> ports = new HashMap<>();
        boolean complete = hasMembersOnAllHosts(members.keySet());
        search.allHostsPresent = complete && listed().size() == entries().size();
        Map<Address, Answer> answers = complete ? Map.of() : search.probe();
        for (Map.Entry<Address, Answer> asked : answers.entrySet()) {
            ports.computeIfAbsent(asked.getKey().getInetAddress(), host -> new TreeMap<>())
                    .put(asked.getKey().getPort(), asked.getValue());
        }
        Map<String, String> problems = new TreeMap<>();
        for (String host : listed()) {
            try {
                String problem = problem(HostNames.SHARED.resolveBlocking(host), members, ports);
                if (!problem.isEmpty()) {
                    HostNames.SHARED.suspect(
                            host); // Hazelcast and the event bus do not report their failed connections.
                    problems.put(host, problem);
                }
            } catch (UnknownHostException e) {
                problems.put(host, "its name does not resolve");
            }
        }
        return problems;
    }

    private boolean hasMembersOnAllHosts(Set<InetAddress> members) {
        try {
            for (String host : listed()) {
                if (!members.containsAll(HostNames.SHARED.resolveBlocking(host))) {
                    return false;
                }
            }
            return true;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static String problem(
            List<InetAddress> addresses, Map<InetAddress, String> members, Map<InetAddress, Map<Integer, Answer>> ports)
            throws IOException {
        String problem = "no response";
        for (InetAddress address : addresses) {
            String ofMember = members.get(address);
            if (ofMember != null) {
                return ofMember;
            }
            if (LocalPorts.isOfThisHost(address)) {
                return ""; // This host.
            }
            Map<Integer, Answer> answers = ports.getOrDefault(address, Map.of());
            for (Answer wanted : List.of(Answer.REFUSED, Answer.OPEN, Answer.FOREIGN, Answer.MEMBER)) {
                Set<Integer> which = new TreeSet<>();
                answers.forEach((port, answer) -> {
                    if (answer == wanted) {
                        which.add(port);
                    }
                });
                if (!which.isEmpty()) {
                    problem = switch (wanted) {
                        case MEMBER ->
                            "the member at port " + first(which)
                                    + " has not joined this Hazelcast cluster; if that persists, check that cluster-name matches";
                        case FOREIGN ->
                            "the member at port " + first(which) + " does not prove the same cluster secret";
                        case OPEN -> "port " + first(which) + " belongs to another program, or to a paused member";
                        case REFUSED, NO_RESPONSE -> "the host is up, but no member is running on it";
                    };
                }
            }
        }
        return problem;
    }

    private static int first(Set<Integer> ports) {
        return ports.iterator().next();
    }

    /**
     * Returns the individually configured hosts. Ranges are skipped, because it is unknown which of their hosts exist.
     */
    private Set<String> listed() {
        Set<String> hosts = new TreeSet<>();
        for (String entry : entries()) {
            String host = AddressUtil.getAddressHolder(entry).getAddress();
            if (!host.contains("*") && !host.matches("[0-9.]+-[0-9.-]+")) {
                hosts.add(host);
            }
        }
        return hosts;
    }

    private List<String> entries() {
        return hazelcast
                .getConfig()
                .getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .getMembers();
    }

    /** Returns the event bus ports that do not accept connections, by bus node ID. */
    private Map<String, Integer> unreachableBuses(Collection<Member> members) throws IOException {
        Map<InetSocketAddress, String> open = new HashMap<>();
        Set<String> present = new HashSet<>();
        for (Member member : members) {
            String node = member.getAttribute(HazelcastMember.BUS_NODE);
            if (node != null && !member.localMember()) {
                present.add(node);
                if (!reached.contains(node)) {
                    bus(node).ifPresent(info -> open.put(new InetSocketAddress(info.host(), info.port()), node));
                }
            }
        }
        reached.retainAll(present);
        Map<String, Integer> unreachable = new HashMap<>();
        PortProbe.connect(open.keySet(), TIMEOUT).forEach((place, answer) -> {
            String node = open.getOrDefault(place, "");
            if (answer == Answer.OPEN) {
                reached.add(node);
            } else {
                unreachable.put(node, place.getPort());
            }
        });
        // If the member's Hazelcast port is also unreachable, the cause is a partition, not a firewall. Hazelcast will
        // drop the member.
        Map<InetSocketAddress, String> own = new HashMap<>();
        for (Member member : members) {
            String node = String.valueOf(member.getAttribute(HazelcastMember.BUS_NODE));
            if (unreachable.containsKey(node)) {
                own.put(member.getSocketAddress(), node);
            }
        }
        PortProbe.connect(own.keySet(), TIMEOUT).forEach((place, answer) -> {
            if (answer != Answer.OPEN) {
                unreachable.remove(own.get(place));
            }
        });
        return unreachable;
    }

    /** Returns the address of a member's event bus, or empty while the member is joining. */
    private Optional<NodeInfo> bus(String node) {
        Promise<NodeInfo> info = Promise.promise();
        busNodes.getNodeInfo(node, info);
        try {
            return Optional.of(info.future()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException notYet) {
            return Optional.empty();
        }
    }
}
