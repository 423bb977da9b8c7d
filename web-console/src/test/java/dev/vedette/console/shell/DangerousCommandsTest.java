package dev.vedette.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.vedette.console.observe.DeploymentState;
import dev.vedette.health.view.NodeView;
import dev.vedette.wire.bus.NodeStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DangerousCommandsTest {

    private static NodeView master(long keys) {
        DeploymentState state = new DeploymentState(3500, 0, host -> true);
        state.reported(
                new NodeStatus(
                        "10.0.0.1:6379",
                        NodeStatus.SERVER,
                        0,
                        "# Replication\r\nrole:master\r\n# Keyspace\r\ndb0:keys=" + keys + "\r\n"),
                NodeView.Via.BUS,
                1);
        return state.view(1).nodes().getFirst();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "flushall",
                "FlushDB async",
                "shutdown nosave",
                "REPLICAOF NO ONE",
                "slaveof 10.0.0.2 6379",
                "config set maxmemory 1",
                "DEBUG SEGFAULT",
                "SWAPDB 0 1",
                "FAILOVER",
                "CLUSTER RESET",
                "CLUSTER RECOVER-SHARD",
                "CLUSTER RECOVER-VOTERS",
                "SENTINEL QUORUM RECOVER-SHARD dryrun",
                "SENTINEL RESET *",
                "EVAL return(redis.call('FLUSHALL')) 0"
            })
    void asksBeforeHarm(String line) {
        String question = question(List.of(line.split(" ")), master(1));

        assertEquals("10.0.0.1:6379 (master): ", question.substring(0, Math.min(24, question.length())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET flushall",
                "CONFIG GET *",
                "KEYS *",
                "SENTINEL MASTERS",
                "FAILOVER ABORT",
                "DEL a",
                "cluster recover-shard dryrun",
                "SENTINEL QUORUM RECOVER-SHARD m FORCE DRYRUN"
            })
    void runsTheRestAtOnce(String line) {
        assertEquals("", question(List.of(line.split(" ")), master(1)));
    }

    @Test
    void askingForKeysIsHarmlessWhereThereAreFew() {
        assertEquals("", question(List.of("KEYS", "*"), master(DangerousCommands.MANY_KEYS - 1)));
        assertNotEquals("", question(List.of("KEYS", "*"), master(DangerousCommands.MANY_KEYS)));
    }

    @Test
    void theQuestionNamesTheDatabaseAndTheOldValueButNoSecret() {
        assertEquals(
                "10.0.0.1:6379 (master): Delete every key of database 3, on its replicas too?",
                question(List.of("FLUSHDB"), master(1)));
        assertEquals(
                "10.0.0.1:6379 (master): Change maxmemory from 0 to 1? Change requirepass?",
                question(List.of("CONFIG", "SET", "MAXMEMORY", "1", "requirepass", "new"), master(1)));
    }

    @Test
    void droppingAnIndexStatesWhetherItsKeysAreDeleted() {
        String keeps = "10.0.0.1:6379 (master): Drop the index books? Its keys are kept.";
        String deletes =
                "10.0.0.1:6379 (master): Drop the index books and delete every key in it, on its replicas too?";
        assertEquals(keeps, question(List.of("ft.dropindex", "books"), master(1)));
        assertEquals(keeps, question(List.of("FT.DROP", "books", "KEEPDOCS"), master(1)));
        assertEquals(deletes, question(List.of("FT.DROPINDEX", "books", "dd"), master(1)));
        assertEquals(deletes, question(List.of("FT.DROP", "books"), master(1)));
        assertEquals("", question(List.of("FT.SEARCH", "books", "*"), master(1)));
    }

    private static String question(List<String> command, NodeView node) {
        return DangerousCommands.question(command, node, 3, Map.of("maxmemory", "0", "requirepass", "old"))
                .text();
    }
}
