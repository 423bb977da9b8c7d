package dev.vedette.controller.node;

import dev.vedette.controller.group.GroupMap;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a host can leave its group without an outage, and without leaving it unable to survive the loss of another.
 *
 * @param members all hosts, including the one that would leave
 * @param minInSync the copies that a write needs in quorum mode, or 0 with asynchronous replication
 */
record RemovalRules(List<Member> members, int minInSync) {

    enum Server {
        /** A witness has none. */
        NONE,
        /** It is down, or lacks some of the master's writes. */
        BEHIND,
        /** It has the writes, but its priority is 0. */
        CURRENT,
        PROMOTABLE,
        MASTER;

        boolean isCurrent() {
            return compareTo(CURRENT) >= 0;
        }
    }

    record Member(String host, boolean running, boolean votes, Server server) {}

    static RemovalRules of(GroupMap.Image image) {
        ClusterMap map = Objects.requireNonNull(image.map());
        List<Member> members = new ArrayList<>();
        image.group()
                .members()
                .forEach((id, member) -> members.add(new Member(
                        member.host(),
                        image.statusOf(id) != null,
                        map.voters().stream().anyMatch(member::hasAddress),
                        serverOf(member, map, image.reportOf(member)))));
        members.sort(Comparator.comparing(Member::host));
        return new RemovalRules(
                members, map.writeQuorum().enabled() ? map.onlyShard().minInSync() : 0);
    }

    private static Server serverOf(Group.Member member, ClusterMap map, @Nullable NodeReport report) {
        Node node = member.serverIn(map);
        Shard shard = map.onlyShard();
        if (member.server() == null) {
            return Server.NONE;
        } else if (node != null && shard.ledBy(node.id())) {
            return Server.MASTER;
        } else if (report == null
                || report.loading()
                || (map.writeQuorum().enabled() ? !shard.inSync().contains(report.copy()) : report.stale())) {
            return Server.BEHIND;
        }
        return report.priority() == 0 ? Server.CURRENT : Server.PROMOTABLE;
    }

    /** Returns whether a server may be about to catch up, which could change the verdict. */
    boolean hasRunningServerBehind() {
        return members.stream().anyMatch(member -> member.running() && member.server() == Server.BEHIND);
    }

    /** Returns the reason against the removal, with a remedy, or null. */
    @Nullable
    String refusal(String host) {
        Member leaving = members.stream()
                .filter(member -> member.host().equals(host))
                .findAny()
                .orElseThrow();
        List<Member> rest =
                members.stream().filter(member -> !member.equals(leaving)).toList();
        int serversMin = minInSync > 0 ? StartRules.QUORUM_SERVERS_MIN : 2;
        if (rest.size() < StartRules.HOSTS_MIN || count(rest, member -> member.server() != Server.NONE) < serversMin) {
            return "The group needs three hosts, and " + serversMin
                    + " of them with data. Start a node on another host first.";
        }
        List<String> down = rest.stream()
                .filter(member -> !member.running())
                .map(Member::host)
                .toList();
        if (leaving.running() && !down.isEmpty()) {
            return "The group is already without " + String.join(" and ", down)
                    + ". Start or remove the hosts that are down first.";
        }
        long voters = count(rest, member -> member.votes() && member.running());
        if (2 * voters <= count(members, Member::votes)) {
            return "The other running voters are no majority. Start the stopped hosts, or wait until the new ones vote.";
        }
        long copies = count(rest, member -> member.running() && member.server().isCurrent());
        if (leaving.running() && leaving.server().isCurrent() && copies < Math.max(minInSync, serversMin)) {
            return "Only " + copies
                    + " of the other servers are in sync. Wait until 'vedette status' shows that the group is healthy.";
        } else if (leaving.server() != Server.MASTER) {
            return null;
        } else if (!leaving.running()) {
            return "It is still the master. Wait for the failover.";
        }
        return count(rest, member -> member.server() == Server.PROMOTABLE) == 0
                ? "It is the master, and no replica can be promoted. Check their replica-priority."
                : null;
    }

    private static long count(List<Member> members, Predicate<Member> test) {
        return members.stream().filter(test).count();
    }
}
