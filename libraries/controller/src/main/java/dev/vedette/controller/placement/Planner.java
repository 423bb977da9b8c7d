package dev.vedette.controller.placement;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.ShardingProgress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders the rules of a sharded group. The operator's wishes come before the balance.
 *
 * @param ageMs returns for how long a shard has been unchanged
 */
public record Planner(Layout layout, ToLongFunction<Shard> ageMs, Supplier<String> newId) {
    private static final long SETTLED_MS = 2000;

    /** Returns the first map of a group, with all its shards placed. Throws if its members cannot run them. */
    public static ClusterMap firstMap(Group group, List<Integer> ports, Supplier<String> newId) {
        ClusterMap empty = ClusterMap.ofShardedGroup(newId.get(), group);
        Layout layout = new Layout(empty, List.of(), Set.copyOf(group.hosts()), ports);
        Step.Commit shards = Objects.requireNonNull(new ShardCountRules(layout, newId).additions(), "too many shards");
        return empty.after(new MapChange.Planned(empty.version(), shards.changes()));
    }

    /** Returns the handovers that stopping nodes wait for. They can run at the same time. */
    public List<Step> urgent() {
        return masters().evacuations();
    }

    /** Returns the possible next steps, the most important first. Each is valid only for the present map. */
    public Stream<Step> steps() {
        CopyRules copies = new CopyRules(layout, newId);
        ShardCountRules count = new ShardCountRules(layout, newId);
        return Stream.<Supplier<@Nullable Step>>of(
                        masters()::firstMaster,
                        copies::replacement,
                        () -> surplus(copies),
                        this::departure,
                        count::additions,
                        () -> count.removal(ageMs),
                        count::migration,
                        masters()::balance,
                        () -> isResharding() ? null : copies.move())
                .flatMap(rule -> Stream.ofNullable(rule.get()));
    }

    private MasterRules masters() {
        return new MasterRules(layout, this::isSettled);
    }

    private boolean isSettled(Shard shard) {
        return ageMs.applyAsLong(shard) >= SETTLED_MS;
    }

    private boolean isResharding() {
        return !new ShardingProgress(layout.map, layout.wanted).ofShards().isEmpty();
    }

    private @Nullable Step surplus(CopyRules copies) {
        for (Shard shard : layout.map.shards().values()) {
            Node copy = copies.surplus(shard, isSettled(shard));
            Step step = copy == null || layout.isStillAddressed(copy, ageMs.applyAsLong(shard))
                    ? null
                    : !shard.ledBy(copy.id())
                            ? copies.removal(copy)
                            : layout.isMigrating(shard) ? null : masters().handOver(shard, Map.of());
            if (step != null) {
                return step;
            }
        }
        return null;
    }

    /** Removes a draining host that has neither a server nor a vote. */
    private @Nullable Step departure() {
        for (Map.Entry<String, Group.Member> member : layout.group.members().entrySet()) {
            String host = member.getValue().host();
            if (layout.isDraining(host)
                    && layout.serversOn(host).isEmpty()
                    && layout.map.voters().stream().noneMatch(member.getValue()::hasAddress)) {
                return new Step.Commit(
                        "Removing the host " + host,
                        new MapChange.RemoveMember(member.getKey(), layout.group.revision() + 1));
            }
        }
        return null;
    }
}
