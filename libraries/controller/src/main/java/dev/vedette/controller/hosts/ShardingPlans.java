package dev.vedette.controller.hosts;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Empty;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.Refusal;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.SlotSet;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks an operator's change of the shards or the hosts. The commit only records the wish, and the leader then carries it out. */
public final class ShardingPlans {
    private static final Topic<Empty, Host.Usage> USAGE = new Topic<>("usage", Empty.class, Host.Usage.class, true);
    /** A copy that moves needs buffers too. */
    private static final double FULLEST_SHARE = 0.9;

    private final Host host;
    private final Transport transport;

    ShardingPlans(Host host, Transport transport) {
        this.host = host;
        this.transport = transport;
        transport.serve(USAGE, (_, _) -> host.usage());
    }

    /** @param atMs the time of day, for the group's history */
    public GroupChanges.Plan setShards(String text, long atMs) {
        return image -> {
            int count = parse(text);
            Sharding now = sharding(image);
            if (count == now.shards()) {
                return Future.succeededFuture(
                        new GroupChanges.Proposal(null, "The group already has that number of shards."));
            }
            String subject = "Not changing the number of shards. ";
            List<Group.Member> staying = staying(image, now.draining());
            requireRunning(subject, image, staying, count);
            Group.Edit edit = new Group.Edit(
                    image.group().revision() + 1, atMs, false, Sharding.SHARDS, Integer.toString(now.shards()), text);
            return requireMemory(subject, image, staying, count)
                    .map(new GroupChanges.Proposal(
                            new MapChange.EditSettings(edit, null),
                            "Would change from " + now.shards() + " to " + count + " shards."));
        };
    }

    private static int parse(String text) {
        try {
            return Sharding.parseCount(text);
        } catch (IllegalArgumentException invalid) {
            throw new Refusal(invalid.getMessage() + ".");
        }
    }

    public GroupChanges.Plan drain(String leaving) {
        return image -> {
            Sharding now = sharding(image);
            if (now.draining().contains(leaving)
                    || image.group().departed().values().stream()
                            .anyMatch(gone -> gone.host().equals(leaving))) {
                return Future.succeededFuture(
                        new GroupChanges.Proposal(null, leaving + " is being removed, or has been."));
            }
            requireMember(image, leaving);
            String subject = "Not removing " + leaving + ". ";
            List<Group.Member> staying = staying(
                    image,
                    Stream.concat(now.draining().stream(), Stream.of(leaving)).toList());
            requireRunning(subject, image, staying, now.shards());
            requireSources(subject, image, leaving);
            int servers = Objects.requireNonNull(image.map()).nodesOn(leaving).size();
            return requireMemory(subject, image, staying, now.shards())
                    .map(new GroupChanges.Proposal(
                            new MapChange.SetDraining(
                                    leaving, true, image.group().revision() + 1),
                            "Would move the servers of " + leaving + " (" + servers
                                    + ") to other hosts, and then remove it."));
        };
    }

    public GroupChanges.Plan cancelDrain(String kept) {
        return image -> {
            requireMember(image, kept);
            return Future.succeededFuture(
                    sharding(image).draining().contains(kept)
                            ? new GroupChanges.Proposal(
                                    new MapChange.SetDraining(
                                            kept, false, image.group().revision() + 1),
                                    "Would keep " + kept + ".")
                            : new GroupChanges.Proposal(null, kept + " is not being removed."));
        };
    }

    private static Sharding sharding(GroupMap.Image image) {
        return Objects.requireNonNull(image.group().sharding());
    }

    private static void requireMember(GroupMap.Image image, String name) {
        if (!image.group().hosts().contains(name)) {
            throw new Refusal(name + " is not a member. The members are "
                    + String.join(", ", image.group().hosts()) + ".");
        }
    }

    private static List<Group.Member> staying(GroupMap.Image image, Collection<String> draining) {
        return image.group().members().values().stream()
                .filter(member -> !draining.contains(member.host()))
                .toList();
    }

    private static boolean isRunning(GroupMap.Image image, Group.Member member) {
        return image.statuses().stream().anyMatch(status -> member.hasAddress(status.address()));
    }

    /** Servers are placed only on running hosts. */
    private static void requireRunning(String subject, GroupMap.Image image, List<Group.Member> staying, int shards) {
        List<String> down = staying.stream()
                .filter(member -> !isRunning(image, member))
                .map(Group.Member::host)
                .sorted()
                .toList();
        String objection = Sharding.objection(shards, staying.size() - down.size());
        if (objection != null) {
            throw new Refusal(subject
                    + objection
                    + (down.isEmpty() ? "" : " These hosts are down: " + String.join(", ", down) + "."));
        }
    }

    private static void requireSources(String subject, GroupMap.Image image, String leaving) {
        ClusterMap map = Objects.requireNonNull(image.map());
        for (PromotionRules rules : PromotionRules.ofShards(map, image.reports())) {
            if (rules.hasNoCopy()
                    && map.nodesOn(leaving).stream()
                            .anyMatch(
                                    node -> node.shardId().equals(rules.shard().id()))) {
                throw new Refusal(
                        subject + "The shard of " + map.masterOf(rules.shard()).endpoint()
                                + " has no running copy with all its writes. See 'vedette status'.");
            }
        }
    }

    /** Estimates the fullest host from the memory per slot of the hosts that reply. A change that relieves that host is always allowed. */
    private Future<Void> requireMemory(String subject, GroupMap.Image image, List<Group.Member> staying, int shards) {
        ClusterMap map = Objects.requireNonNull(image.map());
        Map<Group.Member, Host.Usage> usage = new HashMap<>();
        List<Future<Host.Usage>> replies = image.group().members().values().stream()
                .filter(member -> isRunning(image, member))
                .map(member -> (member.hasAddress(image.self().address())
                                ? host.usage()
                                : transport.request(member.address(), USAGE, new Empty()))
                        .onSuccess(reply -> usage.put(member, reply)))
                .toList();
        return Future.join(replies).transform(_ -> {
            IntSummaryStatistics slots = usage.keySet().stream()
                    .mapToInt(member -> slotsOn(map, member))
                    .summaryStatistics();
            double bytesPerSlot = (double) usage.values().stream()
                            .mapToLong(Host.Usage::usedBytes)
                            .sum()
                    / Math.max(1, slots.getSum());
            int fullestSlots = Sharding.serversPerHost(shards, staying.size()) * SlotSet.SLOTS / shards;
            long neededBytes = Math.round(bytesPerSlot * fullestSlots);
            for (Group.Member member : staying) {
                Host.Usage reply = usage.get(member);
                if (reply != null
                        && fullestSlots > slots.getMax()
                        && neededBytes > FULLEST_SHARE * reply.limitBytes()) {
                    return Future.failedFuture(new Refusal(
                            subject + "A host would need about " + (neededBytes >> 20) + " MiB, but " + member.host()
                                    + " may use " + (reply.limitBytes() >> 20) + " MiB. Add a host or memory first."));
                }
            }
            return Future.succeededFuture();
        });
    }

    private static int slotsOn(ClusterMap map, Group.Member member) {
        return map.nodesOn(member.host()).stream()
                .mapToInt(node ->
                        Objects.requireNonNull(map.shardOf(node.id())).slots().size())
                .sum();
    }
}
