package dev.vedette.system.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Eventually;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A deployment on three hosts, with network partitions of 5, 30 and 90 seconds. The tests share it because it starts slowly,
 * and each leaves it healthy. They need an idle machine, so only {@code make test-hosts} runs them.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThreeHosts {

    private static final int HOSTS = 3;

    /** All nodes report on the event bus within ten seconds after a partition, or later on a busy machine. */
    private static final Duration WHOLE_LIMIT = Duration.ofSeconds(40);

    private static final Pattern STACK_TRACE = Pattern.compile("\\sat [\\w.$/]+\\(\\w+\\.java");

    private static final String WELL = "Healthy";
    private static final String CUT_OFF = "The console is isolated";
    private static final String NO_MASTER = "No master";
    private static final String SILENT_MASTER = "Master unreachable";
    private static final String SILENT_HOST = "The next loss stops writes";

    @TempDir
    static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static Hosts hosts;

    @SuppressWarnings("NullAway.Init")
    private static HostsFamily family;

    @SuppressWarnings("NullAway.Init")
    private static ConsoleStream console;

    @BeforeAll
    static void startFamily() throws Exception {
        hosts = Hosts.start(HOSTS);
        family = new HostsFamily(hosts, HOSTS, directory);
        for (int host = 1; host <= HOSTS; host++) {
            family.startNodes(host);
        }
        family.startConsole();
        console = family.watchConsole();
        awaitWhole(Eventually.LIMIT);
        awaitTitle(WELL);
    }

    @AfterAll
    static void end() {
        if (family != null) {
            family.close();
        }
        if (hosts != null) {
            hosts.close();
        }
    }

    private static void awaitWhole(Duration limit) throws IOException {
        try {
            Eventually.holds(
                    limit, "all are heard on the event bus", () -> assertEquals(family.all(), console.heardOnBus()));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + family.logs(), e);
        }
    }

    private static void awaitTitle(String... titles) {
        Eventually.match("the console says " + String.join(" or ", titles), console::title, List.of(titles)::contains);
    }

    private static void lastFor(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        Eventually.match("the cut has lasted " + time.toSeconds() + " s", System::nanoTime, now -> now - end >= 0);
    }

    private static void assertNeverSaid(int seen, String... titles) {
        for (JsonObject headline : console.headlinesFrom(seen)) {
            assertFalse(List.of(titles).contains(headline.getString("title")), headline::encode);
        }
    }

    @AfterEach
    void logsHaveNoStackTraces() throws IOException {
        String logs = family.logs();
        assertFalse(STACK_TRACE.matcher(logs).find(), logs);
    }

    @Test
    @Order(1)
    void aReplicasHostIsCutOffForFiveSeconds() throws Exception {
        int seen = console.headlines();
        hosts.unplug(2);
        lastFor(Duration.ofSeconds(5));
        hosts.plug(2);
        awaitWhole(WHOLE_LIMIT);
        awaitTitle(WELL);
        assertNeverSaid(seen, NO_MASTER, SILENT_MASTER, CUT_OFF);
        assertEquals(Set.of(HostsFamily.server(1)), console.masters());
    }

    /** Meanwhile another host restarts, and the console cannot be notified. */
    @Test
    @Order(2)
    void theConsolesHostIsCutOffForThirtySeconds() throws Exception {
        int seen = console.headlines();
        hosts.unplug(3);
        awaitTitle(CUT_OFF);
        int cutOff = console.headlines();
        hosts.unplug(2);
        family.killNodes(2);
        hosts.plug(2);
        family.startNodes(2);
        lastFor(Duration.ofSeconds(25));
        assertNeverSaid(cutOff, WELL, NO_MASTER, SILENT_MASTER);
        hosts.plug(3);
        awaitWhole(WHOLE_LIMIT);
        awaitTitle(WELL, "Master recovered");
        assertNeverSaid(seen, NO_MASTER, SILENT_MASTER);
        assertEquals(Set.of(HostsFamily.server(1)), console.masters());
    }

    @Test
    @Order(3)
    void theMastersHostIsCutOffForNinetySeconds() throws Exception {
        List<String> before = new ArrayList<>();
        for (int host = 1; host <= HOSTS; host++) {
            awaitNoHostMissed(host);
            before.add(family.logOf(host, "server"));
        }
        long began = System.nanoTime();
        hosts.unplug(1);
        awaitTitle(SILENT_HOST);
        int failedOver = console.headlines();
        int masterHost = master(HOSTS).equals(Hosts.address(2)) ? 2 : 3;
        assertEquals("+OK", ask(masterHost, "set k v").getFirst());
        lastFor(Duration.ofSeconds(90).minusNanos(System.nanoTime() - began));
        assertEquals(SILENT_HOST, console.title());

        hosts.plug(1);
        awaitWhole(WHOLE_LIMIT);
        Eventually.equal(
                "the old master's value",
                Optional.of("v"),
                () -> ask(1, "get k").stream().findFirst());
        awaitTitle(WELL);
        assertEquals("slave", ask(1, "role").getFirst());
        assertEquals(Set.of(HostsFamily.server(masterHost)), console.masters());
        assertNeverSaid(failedOver, NO_MASTER, SILENT_MASTER, CUT_OFF);
        for (int other : List.of(2, 3)) {
            assertTellsOfCut(1, before.get(0), other);
            assertTellsOfCut(other, before.get(other - 1), 1);
        }
    }

    /** The event bus recovers before that is logged, and a host that still counts as missing would not be logged again. */
    private static void awaitNoHostMissed(int host) {
        Eventually.holds("server " + host + " misses no host", () -> {
            String log = family.logOf(host, "server");
            assertFalse(
                    log.lastIndexOf("Unreachable cluster hosts") > log.lastIndexOf("all hosts are now reachable"), log);
        });
    }

    /** A server logs a missing host once, and its return once. {@code before} is its log from before the partition. */
    private static void assertTellsOfCut(int host, String before, int missing) {
        Eventually.holds("server " + host + " tells of the cut", () -> {
            String log = family.logOf(host, "server").substring(before.length());
            assertEquals(1, lines(log, "Unreachable cluster hosts", Hosts.address(missing) + " (no response)"), log);
            assertEquals(1, lines(log, "reachable again", Hosts.address(missing)), log);
        });
    }

    private static long lines(String log, String... texts) {
        return log.lines()
                .filter(line -> List.of(texts).stream().allMatch(line::contains))
                .count();
    }

    private static List<String> ask(int host, String command) throws IOException, InterruptedException {
        return family.ask(host, HostsFamily.SERVER_PORT, command);
    }

    private static String master(int host) throws IOException, InterruptedException {
        return family.ask(host, HostsFamily.SENTINEL_PORT, "sentinel get-master-addr-by-name family")
                .getFirst();
    }
}
