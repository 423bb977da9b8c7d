package dev.vedette.system.commands;

import static dev.vedette.store.sharding.ClusterNode.send;
import static dev.vedette.store.sharding.ClusterNode.show;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.sharding.ClusterNode;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In quorum mode, no command reveals a change before its commit. Key "b" is in slot 3300. */
class UncommittedRepliesTest {

    /** These report statistics or offsets, and must work while nothing can be committed. */
    private static final Set<String> STATISTICS =
            Set.of("info", "role", "memory|stats", "memory|doctor", "memory|malloc-stats", "cluster|shards");

    private static final List<String> ARGUMENTS =
            List.of("", " b", " *", " 0", " 3300", " 3300 10", " SLOTSRANGE 3300 3300");

    private final ClusterNode node;

    UncommittedRepliesTest(@TempDir Path directory) {
        node = new ClusterNode(directory, "enable-debug-command yes");
        node.commit(new MapChange.AddSlots(node.shardId(), SlotSet.of(0, 16383)));
        node.join("other", 7001, SlotSet.EMPTY);
        node.commit(new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY));
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    @Test
    void everyReplyThatShowsAChangeWaitsForItsCommit() {
        MemoryClient client = node.server.client();
        List<String> probes = probes();
        unheldReplies(probes);
        Map<String, String> before = unheldReplies(probes);
        before.entrySet().retainAll(unheldReplies(probes).entrySet());
        assertTrue(before.size() > 1000, "most replies are repeatable");

        assertEquals("1", node.run(client, "RPUSH b x"));
        assertEquals(
                "lib",
                show(client.command(
                        "FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() end)")));
        Map<String, String> changed = unheldReplies(List.copyOf(before.keySet()));
        changed.entrySet().removeAll(before.entrySet());
        assertEquals(Map.of(), changed);
    }

    /** Returns calls of all commands that neither write nor administer, and of DEBUG's queries, alone and in a transaction. */
    private List<String> probes() {
        Stream<String> table = node.server.store.commands.declared().stream()
                .filter(command -> !command.has(CommandFlag.WRITE) && !command.has(CommandFlag.ADMIN))
                .filter(command -> !STATISTICS.contains(command.fullName())
                        && !command.name().equals("pfselftest"))
                .map(command -> command.fullName().replace('|', ' '));
        Stream<String> debug = Stream.of(
                        "digest", "digest-value", "htstats", "htstats-key", "listpack", "object", "quicklist")
                .map(name -> "debug " + name);
        return Stream.concat(table, debug)
                .flatMap(name -> ARGUMENTS.stream().map(arguments -> name + arguments))
                .flatMap(call -> Stream.of(call, "multi;" + call + ";exec"))
                .toList();
    }

    private Map<String, String> unheldReplies(List<String> probes) {
        Map<String, String> replies = new TreeMap<>();
        for (String probe : probes) {
            MemoryClient prober = node.server.client();
            String reply = send(prober, probe);
            if (prober.session().commitRound() == 0) {
                replies.put(probe, reply);
            }
            prober.close();
        }
        return replies;
    }
}
