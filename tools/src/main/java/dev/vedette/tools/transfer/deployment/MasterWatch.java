package dev.vedette.tools.transfer.deployment;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.StableCluster;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tracks the masters of a cluster or a replication group through failovers and resharding. Thread-safe. */
public final class MasterWatch {

    /** A master as it reports itself. */
    public record Master(Member member, InfoFields info) {
        public Endpoint address() {
            return member.address();
        }

        public SlotSet slots() {
            return member.slots();
        }

        public String replicationId() {
            return info.text("master_replid");
        }
    }

    /**
     * The last masters that together owned all slots.
     *
     * @param observedNanos a time before they were queried
     * @param generation changes whenever a master's address, process, slots or replication ID do
     * @param unsettled describes an outage, a failover or a slot move in progress; null if there is none
     * @param outage true if some slots have no reachable master now
     */
    public record View(
            List<Master> masters,
            long observedNanos,
            int generation,
            @Nullable String unsettled,
            boolean outage) {

        /** Returns the master that owns exactly these slots, or null after resharding. */
        public @Nullable Master ownerOf(SlotSet slots) {
            return masters.stream()
                    .filter(master -> master.slots().equals(slots))
                    .findAny()
                    .orElse(null);
        }
    }

    /** An unresponsive server must not delay the search for its successor by the whole timeout. */
    private static final long PROBE_MILLIS = 2000;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Duration UNREACHABLE_PAUSE = Duration.ofSeconds(10);

    private final Side side;
    private final String name;
    private final ServerConnections probes;

    /** Every server that has been seen in the deployment. */
    private final Set<Endpoint> known = new LinkedHashSet<>();

    /** Outside cluster mode, the replication IDs that the master has had. They identify the members of its group. */
    private final Set<String> lineage = new HashSet<>();

    /** Unreachable servers, which are queried only now and then while the master replies. */
    private final Map<Endpoint, Patience> unreachableNodes = new HashMap<>();

    private volatile View view = new View(List.of(), 0, 0, null, false);
    private volatile long refreshedNanos = System.nanoTime();
    private volatile boolean clustered;
    private @Nullable Patience outage;

    /** Creates a watch whose messages call the deployment by this name. */
    public MasterWatch(Side side, String name) {
        this.side = side;
        this.name = name;
        probes = side.nodes().fork(PROBE_MILLIS);
    }

    /**
     * Finds the first masters, on the command's thread. Refuses an unstable cluster.
     *
     * @param acceptsReplica whether a replica outside cluster mode stands in for its master, for as long as it is connected
     */
    public synchronized void discover(boolean acceptsReplica) throws ToolException {
        long now = System.nanoTime();
        InfoFields seed = side.nodes().info(side.seed());
        String role = seed.text("role");
        clustered = seed.number("cluster_enabled", 0) == 1;
        List<Member> members = List.of(Member.standalone(side.seed()));
        if (clustered) {
            members = StableCluster.mastersOf(side.nodes(), side.seed());
        } else if (!isMaster(seed) && !(acceptsReplica && role.equals("slave"))) {
            throw ToolException.refused(side.seed() + " is not a master; it is "
                    + (role.isEmpty() ? "a sentinel" : "a replica of " + Endpoint.masterOf(seed)));
        }
        List<Master> masters = new ArrayList<>();
        for (Member member : members) {
            masters.add(new Master(member, side.nodes().info(member.address())));
        }
        publish(masters, now, null);
        refresh();
    }

    public View view() {
        return view;
    }

    /** Returns the masters as last seen. */
    public List<Member> members() {
        return view.masters().stream().map(Master::member).toList();
    }

    public synchronized boolean hasSeenReplicas() {
        return known.size() > view.masters().size();
    }

    public boolean isClustered() {
        return clustered;
    }

    /** Like {@link #refresh}, but at most twice per second. */
    public View poll() throws ToolException {
        return System.nanoTime() - refreshedNanos < POLL_NANOS ? view : refresh();
    }

    /** Returns a view that is no older than this call. Throws once some slots have had no master for the timeout. */
    public View refresh() throws ToolException {
        long calledNanos = System.nanoTime();
        synchronized (this) {
            if (refreshedNanos - calledNanos <= 0) {
                query();
            }
            return view;
        }
    }

    /** Waits until no outage, failover or slot move is in progress. */
    public void awaitSettled(PrintWriter out) throws ToolException {
        Retries retries = new Retries(side, out);
        for (View now = refresh(); now.unsettled() != null; ) {
            retries.failed(now.unsettled());
            int generation = now.generation();
            now = refresh();
            if (now.generation() != generation) {
                retries.progressed();
            }
        }
    }

    private void query() throws ToolException {
        long now = System.nanoTime();
        refreshedNanos = now;
        try {
            if (clustered) {
                queryCluster(now);
            } else {
                queryGroup(now);
            }
            outage = null;
        } catch (ToolException missing) {
            String reason = name + " lacks a master: " + missing.getMessage();
            view = new View(view.masters(), view.observedNanos(), view.generation(), reason, true);
            if (outage == null) {
                outage = probes.patience();
            } else if (outage.isExhausted()) {
                throw Retries.gaveUp(side, reason);
            }
        }
    }

    /** Queries the last masters, then other servers until each slot has exactly one owner. */
    private void queryCluster(long now) throws ToolException {
        Deque<Endpoint> candidates = new ArrayDeque<>();
        view.masters().forEach(master -> candidates.add(master.address()));
        candidates.addAll(known);
        Set<Endpoint> queried = new HashSet<>();
        Map<String, Master> owners = new HashMap<>();
        List<String> failures = new ArrayList<>();
        while (!BackupManifest.partition(
                owners.values().stream().map(Master::slots).toList())) {
            Endpoint server = candidates.poll();
            if (server == null) {
                throw ToolException.failed(
                        failures.isEmpty() ? "its nodes disagree about the owners of slots" : failures.getFirst());
            }
            if (!queried.add(server)) {
                continue;
            }
            try {
                Layout layout = probes.layout(server);
                layout.members().stream()
                        .map(Member::address)
                        .filter(address -> address.port() > 0 && known.add(address))
                        .forEach(candidates::add);
                InfoFields info = probes.info(server);
                if (isMaster(info) && !layout.self().slots().isEmpty()) {
                    owners.putIfAbsent(layout.self().id(), new Master(layout.self(), info));
                }
            } catch (ToolException unreachable) {
                failures.add(String.valueOf(unreachable.getMessage()));
            }
        }
        String moving = owners.values().stream()
                .map(Master::member)
                .filter(member -> !member.openSlots().isEmpty())
                .map(member -> member + " is moving slot " + member.openSlots().first())
                .findFirst()
                .orElse(null);
        publish(owners.values(), now, moving);
    }

    private void queryGroup(long now) throws ToolException {
        Master last = view.masters().getFirst();
        List<Master> claimants = new ArrayList<>();
        Set<Endpoint> attached = Set.of();
        String failure = last.address() + (isMaster(last.info()) ? " has become a replica" : " has lost its master");
        lineage.add(last.replicationId());
        known.add(last.address());
        try {
            InfoFields info = probes.info(last.address());
            attached = ConnectedReplicas.offsets(info).keySet();
            known.addAll(attached);
            if (isMaster(info)) {
                claimants.add(new Master(last.member(), info));
            } else if (info.number("master_port", 0) > 0) {
                known.add(Endpoint.masterOf(info));
                if (!isMaster(last.info()) && isServing(info)) {
                    publish(List.of(new Master(last.member(), info)), now, null);
                    return;
                }
            }
        } catch (ToolException unreachable) {
            failure = String.valueOf(unreachable.getMessage());
        }
        unreachableNodes.keySet().removeAll(attached);
        unreachableNodes.values().removeIf(pause -> claimants.isEmpty() || pause.isExhausted());
        for (Endpoint server : known) {
            if (!server.equals(last.address()) && !attached.contains(server) && !unreachableNodes.containsKey(server)) {
                addIfPromoted(server, claimants);
            }
        }
        if (claimants.isEmpty()) {
            throw ToolException.failed(failure);
        }
        // A replaced master accepts writes until it is demoted. One that has restarted yields to a promoted replica.
        Master first = claimants.getFirst();
        boolean restarted = first.address().equals(last.address()) && !isSameProcess(first.info(), last.info());
        publish(
                List.of(restarted ? claimants.getLast() : first),
                now,
                claimants.size() == 1
                        ? null
                        : first.address() + " and " + claimants.getLast().address()
                                + " are both masters; demote or stop one of them");
    }

    private void addIfPromoted(Endpoint server, List<Master> claimants) {
        InfoFields info;
        try {
            info = probes.info(server);
        } catch (ToolException unreachable) {
            unreachableNodes.put(server, new Patience(UNREACHABLE_PAUSE, System::nanoTime));
            return;
        }
        if (isMaster(info)
                && (lineage.contains(info.text("master_replid")) || lineage.contains(info.text("master_replid2")))
                && claimants.stream().noneMatch(other -> isSameProcess(other.info(), info))) {
            claimants.add(new Master(Member.standalone(server), info));
        }
    }

    private void publish(Collection<Master> found, long observedNanos, @Nullable String unsettled) {
        List<Master> masters = found.stream()
                .sorted(Comparator.comparingInt(master -> master.slots().first()))
                .toList();
        masters.forEach(
                master -> side.nodes().connector().budget(master.address()).observe(master.info(), observedNanos));
        boolean same = identities(masters).equals(identities(view.masters()));
        view = new View(masters, observedNanos, view.generation() + (same ? 0 : 1), unsettled, false);
    }

    private static List<List<Object>> identities(List<Master> masters) {
        return masters.stream()
                .map(master -> List.<Object>of(
                        master.address(), master.info().text("run_id"), master.slots(), master.replicationId()))
                .toList();
    }

    public static boolean isMaster(InfoFields info) {
        return info.text("role").equals("master");
    }

    /** Returns true for a master or a connected replica that has loaded its data. */
    public static boolean isServing(InfoFields info) {
        return (isMaster(info) || info.text("master_link_status").equals("up")) && info.number("loading", 0) == 0;
    }

    private static boolean isSameProcess(InfoFields one, InfoFields other) {
        return one.text("run_id").equals(other.text("run_id"));
    }
}
