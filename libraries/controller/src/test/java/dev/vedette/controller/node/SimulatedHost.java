package dev.vedette.controller.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.group.GroupView;
import dev.vedette.topology.Group;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A node's disk and process. Its poll reads one peer per step, so that the replies are outdated when {@link StartRules} gets them. */
final class SimulatedHost {

    final String name;
    final boolean witness;
    String options = "common";

    List<String> peers = List.of();

    /** One character per write. The first is the replication ID. */
    String writes;

    @Nullable
    GroupView group;

    Map<String, String> durability = Map.of();

    boolean running;
    StartRules.@Nullable Step last;
    final Set<SimulatedHost> unreachable = new HashSet<>();

    private final Map<String, Optional<Hello>> poll = new TreeMap<>();
    private final Set<SimulatedHost> listed = new HashSet<>();

    /** The hosts that the sentinel has discovered, which the node polls too. */
    private final Set<SimulatedHost> known = new HashSet<>();

    private boolean hasFiles;
    private int runs;
    private String seen = "";
    private DataSummary initial = DataSummary.EMPTY;

    SimulatedHost(String name, boolean witness, String writes) {
        this.name = name;
        this.witness = witness;
        this.writes = writes;
        hasFiles = !writes.isEmpty();
    }

    void wipe() {
        running = false;
        writes = "";
        hasFiles = false;
        group = null;
        durability = Map.of();
        known.clear();
    }

    boolean serves() {
        return running && last instanceof StartRules.Serve;
    }

    boolean isMaster() {
        return running && !witness && last instanceof StartRules.Serve serve && serve.master() == null;
    }

    void step(List<SimulatedHost> hosts, Random random) {
        if (!running) {
            start();
        } else if (serves()) {
            replicate(hosts);
        } else if (polled(hosts).stream().allMatch(host -> poll.containsKey(host.name))) {
            decide(hosts);
        } else {
            List<SimulatedHost> peers = polled(hosts);
            SimulatedHost peer = peers.get(random.nextInt(peers.size()));
            boolean reached = peer == this || peer.running && !unreachable.contains(peer);
            poll.putIfAbsent(peer.name, reached ? Optional.of(peer.report()) : Optional.empty());
        }
    }

    private List<SimulatedHost> polled(List<SimulatedHost> hosts) {
        if (listed.isEmpty()) {
            hosts.stream().filter(host -> peers.contains(host.name)).forEach(listed::add);
        }
        return listed.size() == hosts.size()
                ? hosts
                : hosts.stream()
                        .filter(host -> listed.contains(host) || known.contains(host))
                        .toList();
    }

    private void start() {
        running = true;
        runs++;
        last = null;
        seen = "";
        poll.clear();
        DataSummary read =
                writes.isEmpty() ? DataSummary.EMPTY : new DataSummary(writes, writes.substring(0, 1), writes.length());
        initial = hasFiles && group != null ? DataSummary.UNREAD : read;
    }

    private Hello report() {
        Group.Member member = new Group.Member(name + ":26379", witness ? null : name + ":6379");
        Hello.Configuration configuration = new Hello.Configuration(member, peers, options, List.of(), durability);
        return new Hello(
                configuration,
                name,
                name + runs,
                seen,
                initial,
                serves() ? writes.isEmpty() : initial.isEmpty(),
                group,
                false);
    }

    private void decide(List<SimulatedHost> hosts) {
        List<Hello> present = poll.values().stream().flatMap(Optional::stream).toList();
        List<String> absent = poll.keySet().stream()
                .filter(host -> poll.getOrDefault(host, Optional.empty()).isEmpty())
                .toList();
        StartRules rules =
                new StartRules(poll.getOrDefault(name, Optional.empty()).orElseThrow(), present, absent);
        poll.clear();
        last = rules.next();
        switch (last) {
            case StartRules.Wait _ -> seen = rules.seen();
            case StartRules.Join join -> {
                group = join.view();
                durability = join.durability();
                hosts.stream()
                        .filter(host -> present.stream()
                                .anyMatch(member ->
                                        member.view() != null && member.host().equals(host.name)))
                        .forEach(member -> known.addAll(member.known));
            }
            case StartRules.Serve _ -> hasFiles = !witness;
            case StartRules.Conflict _ -> {} // The node stays reachable until the test stops it.
        }
    }

    /** A master takes a write, and a replica takes its master's data without any safeguard. */
    private void replicate(List<SimulatedHost> hosts) {
        for (SimulatedHost master : hosts) {
            if (master == this && isMaster()) {
                writes += "w";
            } else if (master.isMaster()
                    && !unreachable.contains(master)
                    && last instanceof StartRules.Serve serve
                    && (master.name + ":6379").equals(serve.master())) {
                assertTrue(master.writes.startsWith(writes), master + " replaces the data of " + this);
                writes = master.writes;
                discover(hosts);
            }
        }
    }

    /** Sentinels exchange hellos through the servers. */
    private void discover(List<SimulatedHost> hosts) {
        for (SimulatedHost other : hosts) {
            if (other.group != null) {
                known.add(other);
                other.known.add(this);
            }
        }
    }

    @Override
    public String toString() {
        return name + " '" + writes + "' " + last;
    }
}
