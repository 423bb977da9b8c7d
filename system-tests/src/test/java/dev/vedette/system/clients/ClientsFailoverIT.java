package dev.vedette.system.clients;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All client libraries write through a failover at once, and must resume automatically. */
@CpuHeavy
class ClientsFailoverIT {

    private static final int SOME_WRITES = 50;

    /** Long enough that a master which is short of CPU is not replaced. */
    private static final int DOWN_AFTER_MILLIS = 5000;

    /** Connects a library through these sentinels. */
    private interface Connecting {
        Library to(Sentinels sentinels) throws Exception;
    }

    private static Map<String, Connecting> libraries(boolean encrypted) {
        Map<String, Connecting> all = new LinkedHashMap<>();
        all.put("Jedis-pool-RESP2", JedisLibrary::resp2);
        all.put("Jedis-client-RESP3", JedisLibrary::resp3);
        all.put("Lettuce-RESP3", LettuceLibrary::resp3);
        all.put("Lettuce-replicas-RESP2", LettuceLibrary::resp2WithReplicas);
        if (!encrypted) {
            all.put("Vert.x-pool", sentinels -> VertxLibrary.pooled(sentinels.ports()));
            all.put("Vert.x-kept", sentinels -> VertxLibrary.kept(sentinels.ports()));
        }
        if (Need.NODE.isMet()) {
            all.put("ioredis-RESP3", IoredisLibrary::resp3);
            all.put("ioredis-RESP2", IoredisLibrary::resp2);
        }
        return all;
    }

    @TempDir
    Path home;

    private final List<WritingLibrary> writing = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private Deployment group;

    private void start(boolean encrypted) throws Exception {
        Certificates certificates =
                encrypted ? Certificates.in(home.resolve("certificates")).issue("node") : null;
        group = InProcess.deployment(home).withTls(certificates);
        group.startGroup(2, "tls-auth-clients optional");
        group.startSentinels(
                3,
                2,
                "tls-auth-clients optional",
                "sentinel down-after-milliseconds mymaster " + DOWN_AFTER_MILLIS,
                "sentinel failover-timeout mymaster 20000");
        group.awaitHealthy();
        Sentinels sentinels = new Sentinels(group.seedPorts(), certificates);
        for (Map.Entry<String, Connecting> each : libraries(encrypted).entrySet()) {
            writing.add(new WritingLibrary(each.getKey(), each.getValue().to(sentinels)));
        }
    }

    @AfterEach
    void stop() throws IOException {
        writing.forEach(WritingLibrary::close);
        group.close();
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    void theMasterIsKilled(boolean encrypted) throws Exception {
        start(encrypted);
        startWriting();
        group.first().signal("KILL");
        Node master = awaitNewMaster();
        writing.forEach(WritingLibrary::mark);
        seeWritesGoOn(master);
        ofEach(each -> assertHolds(master, each, each.acknowledgedAfterMark()));
    }

    @Test
    void theMasterHandsOver() throws Exception {
        start(false);
        startWriting();
        assertEquals("OK", TestClient.text(group.sentinels().get(1).port(), "SENTINEL", "FAILOVER", Deployment.MASTER));
        Node master = awaitNewMaster();
        seeWritesGoOn(master);
        ofEach(each -> assertHolds(master, each, each.acknowledged()));
    }

    private Node awaitNewMaster() {
        Node master = Eventually.match("a new master", group::announcedMaster, named -> !named.equals(group.first()));
        master.awaitInfo("replication", "role", "master");
        return master;
    }

    private void startWriting() throws Exception {
        for (WritingLibrary each : writing) {
            each.start();
            assertEquals(
                    Integer.toString(group.announcedPort(group.first())),
                    each.library().masterFieldAtSentinel("port"));
        }
        ofEach(each -> each.awaitMore(SOME_WRITES));
        for (WritingLibrary each : writing) {
            awaitMessage(group.first(), each, "before");
        }
    }

    /**
     * Asserts that every library writes to the new master, receives its messages and gets +switch-master. Then stops
     * writing.
     */
    private void seeWritesGoOn(Node master) throws Exception {
        String switchEvent = Deployment.MASTER + " 127.0.0.1 " + group.announcedPort(group.first()) + " 127.0.0.1 "
                + group.announcedPort(master);
        ofEach(each -> {
            each.awaitMore(SOME_WRITES);
            awaitMessage(master, each, "after");
            Eventually.equal("the +switch-master events of " + each, Set.of(switchEvent), each::heardFromSentinel);
        });
        for (WritingLibrary each : writing) {
            each.stop();
        }
    }

    /** Publishes until the message arrives, because a library resubscribes only after it has reconnected. */
    private static void awaitMessage(Node master, WritingLibrary each, String text) {
        Eventually.match(
                each + " receives '" + text + "'",
                () -> {
                    TestClient.text(master.port(), "PUBLISH", each.channel(), text);
                    return each.heard();
                },
                heard -> heard.contains(text));
    }

    private static void assertHolds(Node master, WritingLibrary each, Set<Long> numbers) {
        Set<Long> missing = new TreeSet<>(numbers);
        TestClient.list(master.port(), "SMEMBERS", each.key()).stream()
                .map(Long::valueOf)
                .forEach(missing::remove);
        assertEquals(Set.of(), missing, each.toString());
        assertTrue(numbers.size() >= SOME_WRITES, each.toString());
    }

    private void ofEach(Consumer<WritingLibrary> claim) {
        assertAll(writing.stream().map(each -> () -> claim.accept(each)));
    }
}
