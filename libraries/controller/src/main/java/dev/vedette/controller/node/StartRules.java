package dev.vedette.controller.node;

import dev.vedette.controller.group.GroupView;
import dev.vedette.net.HostPort;
import dev.vedette.topology.Group;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.WriteQuorum;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step of a starting node from one poll of its peers. The node first joins a group, which is durable, and then
 * starts its server. Only the first master founds the group; the other nodes copy it from any member, also years later.
 *
 * @param present the replies, including {@code self}, in the order of their hosts
 * @param absent each other host, with the cause
 */
public record StartRules(Hello self, List<Hello> present, List<String> absent) {
    static final int HOSTS_MIN = 3;
    static final int QUORUM_SERVERS_MIN = 3;

    public sealed interface Step {}

    public record Wait(String reason) implements Step {}

    /** Only the operator can resolve this. */
    public record Conflict(String message) implements Step {}

    /** The view lists the servers to monitor. {@link DirectoryOwner} describes the other fields. */
    public record Join(GroupView view, Map<String, String> durability, boolean founded) implements Step {}

    /** @param master null to start as the master, or as a witness */
    public record Serve(@Nullable String master, WriteQuorum writeQuorum) implements Step {}

    public Step next() {
        // Joining is durable, so a restart never founds a second group.
        GroupView own = self.view();
        if (own != null) {
            return serve(own);
        }
        // An existing group comes first: this node may be a member that has lost its disk.
        if (!members().isEmpty()) {
            return join(members());
        }
        // Nodes with different peer lists could each choose another first master.
        List<Hello> differing = where(peer -> !peer.commandLine().equals(self.commandLine()));
        if (!differing.isEmpty()) {
            String lists = each(present, Hello::commandLine);
            return differing.stream().allMatch(this::omitsSelf)
                    ? new Wait(hosts(differing::contains) + " to found a group that this node can join: " + lists)
                    : new Conflict(
                            "The nodes' peer lists or settings differ: " + lists + ". Start them all with the same.");
        }
        // A majority is not enough, because the absent host may have the only data, or a group already.
        return absent.isEmpty() ? found() : waitForAbsent("to choose the first master");
    }

    private boolean omitsSelf(Hello peer) {
        List<String> peers = peer.configuration().peers();
        return !peers.isEmpty() && !peers.contains(self.host());
    }

    /** Returns the replies of this node's group or, before it has joined, of the group that it would join. */
    private List<Hello> members() {
        GroupView own = self.view();
        return where(peer -> {
            GroupView view = peer.view();
            return view != null
                    && (own == null
                            ? peer.configuration()
                                    .options()
                                    .equals(self.configuration().options())
                            : own.mayBeSameGroup(view));
        });
    }

    private Stream<GroupView> views() {
        return members().stream().flatMap(member -> Stream.ofNullable(member.view()));
    }

    /** Returns the view with the newest members and settings, or null if no member has replied. */
    @Nullable
    GroupView newest() {
        return views().max(GroupView.OLDEST_FIRST).orElse(null);
    }

    /** Returns the view that names the newest master. */
    private GroupView latestEpoch() {
        return views().max(Comparator.comparingLong(GroupView::epoch)).orElseThrow();
    }

    /**
     * Identifies the processes that this poll has reached. The node publishes it after it has taken the step. A founder waits until
     * all nodes show its own value, so none can still act on a reply from an earlier process.
     */
    String seen() {
        return present.stream().map(Hello::runId).collect(Collectors.joining(","));
    }

    private Step found() {
        List<Hello> servers = where(peer -> !peer.isWitness());
        String objection = objectionToFounding(servers);
        if (objection != null) {
            return new Conflict(objection);
        }
        // The replicas will replace their data with the master's, so it must include theirs. All nodes sort the hosts
        // alike, and so choose the same one.
        Optional<Hello> first = servers.stream()
                .filter(server ->
                        servers.stream().allMatch(other -> server.data().covers(other.data())))
                .findFirst();
        if (first.isEmpty()) {
            return new Conflict(
                    hosts(peer -> !peer.data().isEmpty())
                            + " have unrelated data, so none can be the first master. Keep one host's dump and AOF, move the others' away, and start the nodes again.");
        }
        String behind = hosts(peer -> !peer.seen().equals(seen()));
        if (!behind.isEmpty()) {
            return new Wait(behind + " to confirm that all peers are present");
        } else if (!first.get().equals(self)) {
            return new Wait(first.get().host() + " to become the first master");
        }
        Map<String, String> durability = new TreeMap<>(self.configuration().durability());
        durability.putIfAbsent(Group.WRITE_QUORUM, servers.size() >= QUORUM_SERVERS_MIN ? "majority" : "off");
        // A server with older data must not be promoted before it has synchronized.
        List<String> monitored = servers.stream()
                .filter(server -> server.data().isEmpty() || server.data().covers(self.data()))
                .map(Hello::server)
                .toList();
        String master = Objects.requireNonNull(self.server());
        Group group = Group.founded(self.runId(), durability);
        return new Join(
                new GroupView(group, false, "", 0, null, master, 0, present.size() / 2 + 1, monitored),
                durability,
                false);
    }

    private @Nullable String objectionToFounding(List<Hello> servers) {
        // With two voters, the failure of either would leave no majority for a failover.
        if (present.size() < HOSTS_MIN) {
            return "To found a group, --peers must list at least three different hosts. One of them may run with --witness.";
        } else if (servers.size() < 2) {
            return "A group needs two servers, but " + hosts(Hello::isWitness) + " run with --witness.";
        } else if (!present.stream().allMatch(self::sharesSecretWith)) {
            return otherSecret(hosts(peer -> !self.sharesSecretWith(peer)));
        }
        if (!present.stream().allMatch(peer -> Objects.equals(peer.shards(), self.shards()))) {
            return "The founders' --shards differ: " + each(present, peer -> Objects.toString(peer.shards(), "none"))
                    + ". Start them all with the same.";
        }
        String sharding = self.isSharded() ? objectionToSharding(self.shards(), present) : null;
        if (sharding != null) {
            return sharding;
        }
        Function<Hello, String> flags =
                server -> new TreeMap<>(server.configuration().durability())
                        .entrySet().stream()
                                .map(flag -> "--" + flag.getKey() + " " + flag.getValue())
                                .collect(Collectors.joining(" "));
        return servers.stream().map(flags).distinct().count() > 1
                ? "The founders' durability differs: " + each(servers, flags) + ". Start them all with the same flags."
                : null;
    }

    /** @param hosts the founders, or else this node alone */
    private @Nullable String objectionToSharding(@Nullable String shards, List<Hello> hosts) {
        String holders = hosts(peer -> hosts.contains(peer) && !peer.data().isEmpty());
        if (hosts.stream().anyMatch(Hello::isWitness)) {
            return "A sharded group has no witness, because each shard needs three hosts with data.";
        } else if (!holders.isEmpty()) {
            return "A sharded group starts empty, but " + holders
                    + " has a dump or an AOF. Use an empty directory, and then 'vedette restore' or 'vedette import'.";
        } else if (!self.configuration()
                .durability()
                .getOrDefault(Group.WRITE_QUORUM, "majority")
                .equals("majority")) {
            return "The write quorum of a sharded group is always 'majority'. Omit --write-quorum.";
        }
        return shards == null ? null : Sharding.objection(Sharding.parseCount(shards), hosts.size());
    }

    private Step join(List<Hello> members) {
        String objection = objectionToJoining(members);
        if (objection != null) {
            return new Conflict(objection);
        } else if (members.getFirst().isSharded()
                && members.stream().noneMatch(Hello::founded)
                && !members.getFirst().commandLine().equals(self.commandLine())) {
            // This node would otherwise take itself for a founder.
            return new Wait(hosts(members::contains) + " to found their group");
        }
        GroupView leading = latestEpoch();
        boolean covered = members.stream().anyMatch(member -> member.data().covers(self.data()));
        // A full sync may discard only data that a member has too. At the master's address, this node would instead
        // overwrite the members' newer data.
        if (!self.data().isEmpty() && (!covered || leading.master().equals(self.server()))) {
            return absent.isEmpty()
                    ? new Conflict(self.host() + " has data that is not known to belong to the group of "
                            + hosts(members::contains)
                            + ". Joining would replace it. Move its dump and AOF away, and start it again.")
                    : waitForAbsent("to compare this node's data with the group's");
        }
        GroupView newest = Objects.requireNonNull(newest());
        // Its own sentinel can then give the server the map, even if the master never lists it.
        Stream<String> own = Stream.ofNullable(self.data().isEmpty() ? self.server() : null);
        GroupView view = new GroupView(
                newest.group(),
                newest.adopted(),
                newest.clusterId(),
                newest.mapVersion(),
                newest.writeQuorum(),
                leading.master(),
                leading.epoch(),
                leading.quorum(),
                Stream.concat(leading.servers().stream(), own).distinct().toList());
        Map<String, String> durability = new TreeMap<>(self.configuration().durability());
        durability.putAll(members.stream()
                .min(Comparator.comparing(Hello::isWitness))
                .orElseThrow()
                .configuration()
                .durability());
        return new Join(view, durability, members.stream().anyMatch(Hello::founded));
    }

    /** The node must show that it belongs to the group, and that the members can use it. */
    private @Nullable String objectionToJoining(List<Hello> members) {
        String hosts = hosts(members::contains);
        GroupView newest = Objects.requireNonNull(newest());
        if (!views().allMatch(newest::mayBeSameGroup)) {
            return hosts + " belong to different groups. List the members of one group in --peers.";
        } else if (!members.stream().allMatch(self::sharesSecretWith)) {
            return otherSecret(hosts);
        }
        String sharding = newest.group().sharding() != null
                ? objectionToSharding(null, List.of(self))
                : self.isSharded()
                        ? "The group of " + hosts
                                + " is not sharded. Omit --shards, or found a new group and use 'vedette import'."
                        : null;
        if (sharding != null) {
            return sharding;
        }
        boolean resolves = Stream.concat(
                        members.stream().flatMap(member -> member.configuration().peers().stream()),
                        newest.group().hosts().stream())
                .anyMatch(host -> !HostPort.isIp(host));
        return HostPort.isIp(self.host()) || resolves
                ? null
                : "The group of " + hosts
                        + " uses IP addresses, and resolves no names. Give this host's IP address instead of "
                        + self.host() + ".";
    }

    private static String otherSecret(String hosts) {
        return "This node's --cluster-secret-file differs from that of " + hosts + ". Copy the group's file.";
    }

    private Step serve(GroupView own) {
        GroupView newest = Objects.requireNonNull(newest());
        List<Hello> foreign = where(peer -> peer.view() != null
                && Group.differ(own.group().id(), peer.view().group().id()));
        if (newest.group().removed().containsKey(self.memberId())) {
            return new Conflict(DirectoryOwner.REMOVED);
        } else if (absent.isEmpty() && !foreign.isEmpty() && foreign.size() == present.size() - 1) {
            return new Conflict("This node belongs to group " + own.group().id() + ", but " + hosts(foreign::contains)
                    + " belong to another group. To join that one, start with an empty directory.");
        }
        String master = latestEpoch().master();
        Serve serve = new Serve(self.isWitness() || master.equals(self.server()) ? null : master, writeQuorum(newest));
        if (self.isWitness()) {
            return serve;
        } else if (newest.adopted() && !newest.group().members().containsKey(self.memberId())) {
            return new Wait("the group to admit this node, which needs a majority of its voters. See 'vedette status'");
        } else if (own.group().sharding() != null) {
            return own.hasMap() ? serve : new Wait("the group's map, which needs all founders or a member that has it");
        } else if (newest.hasMap()) {
            return serve; // the voters correct an outdated role before the server serves a key
        } else if (newest.writeQuorum() == null && members().stream().anyMatch(Hello::founded)) {
            return waitForAbsent("or another member, because this node has not received the group's map");
        }
        return serveWithoutMap(serve);
    }

    /** Without a map, any member's record of asynchronous replication decides, because a node that has lost its own reports the default. */
    private WriteQuorum writeQuorum(GroupView newest) {
        return newest.writeQuorum() != null
                ? newest.writeQuorum()
                : members().stream()
                        .flatMap(member -> Stream.ofNullable(
                                member.configuration().durability().get(Group.WRITE_QUORUM)))
                        .map(WriteQuorum::parse)
                        .min(Comparator.comparing(WriteQuorum::enabled))
                        .orElse(WriteQuorum.MAJORITY);
    }

    private Step serveWithoutMap(Serve serve) {
        // Only a group of an earlier release serves keys, and can have failed over, before it has a map.
        if (latestEpoch().group().id().isEmpty() && members().size() <= (present.size() + absent.size()) / 2) {
            return waitForAbsent("because only a majority of the sentinels can name the master");
        } else if (serve.master() != null || !self.data().isEmpty()) {
            return serve;
        }
        // An empty master would wipe its replicas. It serves only when every host has reported that it is empty too.
        String holders = hosts(peer -> !peer.empty());
        if (!holders.isEmpty()) {
            return new Wait("a failover, because this master has no data, and " + holders + " may have some");
        }
        return absent.isEmpty() ? serve : waitForAbsent("or a failover, because this master has no data");
    }

    private Wait waitForAbsent(String purpose) {
        return new Wait(
                (absent.isEmpty() ? hosts(peer -> peer.view() == null) : String.join(", ", absent)) + " " + purpose);
    }

    private List<Hello> where(Predicate<Hello> test) {
        return present.stream().filter(test).toList();
    }

    private String hosts(Predicate<Hello> test) {
        return where(test).stream().map(Hello::host).collect(Collectors.joining(", "));
    }

    private static String each(List<Hello> peers, Function<Hello, String> text) {
        return peers.stream()
                .map(peer -> peer.host() + " has '" + text.apply(peer) + "'")
                .collect(Collectors.joining("; "));
    }
}
