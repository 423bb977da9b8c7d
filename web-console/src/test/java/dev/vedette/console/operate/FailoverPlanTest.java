package dev.vedette.console.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverPlanTest {

    private static final Situation.Server MASTER =
            server("a:1", "role:master master_repl_offset:5000000 slave0:ip=b,port=1 slave1:ip=c,port=1");

    private static Situation.Server server(String id, String fields) {
        return new Situation.Server(
                id,
                Message.NONE,
                InfoFields.parse("# Replication\nredis_version:7.0.15\n" + fields.replace(' ', '\n')),
                Map.of());
    }

    private static Situation.Server replica(String id, String fields) {
        return server(id, "role:slave master_link_status:up slave_priority:100 slave_repl_offset:5000000 " + fields);
    }

    private static OperationPlan plan(
            String targetFields, String siblingFields, String quorum, String sentinelsMaster) {
        Situation.Server target = replica("b:1", targetFields);
        Situation.Sentinel sentinel = new Situation.Sentinel(
                "s:1",
                false,
                false,
                quorum,
                new SentinelEntry(Map.of("ip", sentinelsMaster, "port", "1", "quorum", "2")),
                List.of(new SentinelEntry(Map.of("ip", "b", "port", "1", "flags", "slave"))));
        return FailoverPlan.of(new Situation(
                "shop", true, target, MASTER, List.of(target, replica("c:1", siblingFields)), List.of(sentinel)));
    }

    @ParameterizedTest
    @CsvSource({
        "'',                          OK,       a, ''",
        "master_link_status:down,     OK,       a, STOP Lag",
        "slave_repl_offset:0,         OK,       a, WARN Lag",
        "slave_priority:0,            OK,       a, STOP Priority",
        "replica_announced:0,         OK,       a, STOP Priority",
        "slave_priority:101,          OK,       a, WARN Priority",
        "redis_version:7.4.0,         OK,       a, WARN Versions",
        "redis_version:6.0.9,         OK,       a, STOP Versions",
        "rdb_last_bgsave_status:err,  OK,       a, WARN Persistence",
        "maxmemory:1 used_memory:2,   OK,       a, WARN Memory",
        "role:master,                 OK,       a, STOP Role",
        "'',                          NOQUORUM, a, STOP Quorum",
        "'',                          OK,       c, STOP Master"
    })
    void eachFaultIsNamed(String targetFields, String quorum, String sentinelsMaster, String expected) {
        OperationPlan plan = plan(targetFields, "", quorum, sentinelsMaster);

        assertEquals(
                expected,
                plan.checks().stream()
                        .filter(check -> check.verdict() != OperationPlan.Verdict.OK)
                        .map(check -> check.verdict() + " " + check.topic())
                        .collect(Collectors.joining(", ")));
        assertEquals(expected.startsWith("STOP"), plan.steps().isEmpty());
    }

    @Test
    void thePauseAndEveryLentPriorityAreUndone() {
        assertEquals(
                List.of(
                        "a:1 CLIENT UNPAUSE",
                        "b:1 CONFIG SET replica-priority 100",
                        "c:1 CONFIG SET replica-priority 1"),
                plan("", "slave_priority:1", "OK", "a").cleanup().stream()
                        .map(step -> step.node() + " " + step.text())
                        .toList());
    }

    @Test
    void theWaitForIndexesPrecedesAllOtherSteps() {
        List<Step> steps = plan("loading_indexes:1", "", "OK", "a").steps();

        assertEquals(plan("loading_indexes:0", "", "OK", "a").steps().size() + 1, steps.size());
        assertEquals("b:1", assertInstanceOf(Step.Await.class, steps.getFirst()).node());
    }

    @Test
    void anAgreementSurvivesALittleLagButNotANewWarning() {
        String agreed = plan("", "", "OK", "a").fingerprint();

        assertEquals(agreed, plan("slave_repl_offset:4999000", "", "OK", "a").fingerprint());
        assertNotEquals(agreed, plan("slave_repl_offset:0", "", "OK", "a").fingerprint());
    }
}
