package dev.vedette.topology;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes for an operator what a sharded group has yet to do. Each text is empty when its work is done. */
public record ShardingProgress(ClusterMap map, Sharding wanted) {
    public static ShardingProgress of(ClusterMap map) {
        return new ShardingProgress(
                map, Objects.requireNonNull(Objects.requireNonNull(map.group()).sharding()));
    }

    /** Describes all unfinished work. */
    public String all() {
        String work = Stream.concat(
                        Stream.of(shardWork()), wanted.draining().stream().map(this::drainWork))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
        boolean movingCopy = map.nodes().size() > Sharding.COPIES * map.shards().size();
        return withObstacle(work.isEmpty() && movingCopy ? "Moving a copy to another host." : work);
    }

    public String ofShards() {
        return withObstacle(shardWork());
    }

    public String ofHost(String host) {
        return withObstacle(drainWork(host));
    }

    private String shardWork() {
        int slots = wanted.moves(map, SlotSet.SLOTS).stream()
                .mapToInt(move -> move.slots().size())
                .sum();
        int count = map.shards().size();
        String step = count < wanted.shards()
                ? "placing the new shards on running hosts"
                : slots > 0
                        ? count(slots, "slot") + " left to move"
                        : count > wanted.shards() ? "stopping the empty shards" : "";
        return step.isEmpty() ? "" : "Changing to " + count(wanted.shards(), "shard") + ": " + step + ".";
    }

    private String drainWork(String host) {
        int servers = map.nodesOn(host).size();
        return wanted.draining().contains(host)
                ? "Draining " + host + ": "
                        + (servers == 0 ? "removing its vote" : count(servers, "server") + " left to move") + "."
                : "";
    }

    private String withObstacle(String work) {
        List<String> behind = map.nodes().values().stream()
                .filter(node -> !wanted.draining().contains(node.endpoint().host()))
                .filter(node -> node.failed()
                        || Objects.requireNonNull(map.shardOf(node.id())).inSyncCopyOf(node.id()) == null)
                .map(node -> node.endpoint().toString())
                .sorted()
                .toList();
        return work.isEmpty() || behind.isEmpty() ? work : work + " Not in sync: " + String.join(" ", behind) + ".";
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
