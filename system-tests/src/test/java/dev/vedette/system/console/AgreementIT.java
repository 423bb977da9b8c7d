package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.health.Assessment;
import dev.vedette.health.Condition;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.PrometheusText;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects seeded faults and operations, two at a time. After each, {@code vedette status}, the console, its metrics and its health route
 * must agree with a writing client. Then the reported remedies, and nothing else, must make the deployment healthy.
 */
@CpuHeavy
class AgreementIT {

    enum Mode {
        QUORUM,
        SENTINEL,
        CLUSTER
    }

    enum Fault {
        CRASH,
        SHUTDOWN,
        FREEZE,
        PARTITION,
        SENTINEL_CRASH,
        PAUSE,
        MAXMEMORY,
        FAILOVER
    }

    private static final int WRITE_MILLIS = 1000;

    private final long seed = Round.seed();
    private final Random random = new Random(seed);
    private final List<String> history = new ArrayList<>();

    static List<Mode> modes() {
        return Round.choose(List.of(Mode.QUORUM), List.of(Mode.values()));
    }

    @ParameterizedTest
    @MethodSource("modes")
    void everyReportAgreesWithAClient(Mode mode) {
        VedetteOptions options = new VedetteOptions().setReplicas(2).setWriteQuorum(mode != Mode.SENTINEL);
        try (VedetteDeployment redis =
                InProcess.deployment(mode == Mode.CLUSTER ? options.setShards(2) : options.setSentinels(3))) {
            List<String> seeds = (mode == Mode.CLUSTER ? redis.servers() : redis.sentinels())
                    .stream().map(VedetteNode::address).toList();
            ConsoleOptions quick = new ConsoleOptions().withPollMillis(200).withSilentAfterMillis(1500);
            try (ConsoleClient console = ConsoleClient.withDefaultTiming(
                    mode == Mode.CLUSTER ? quick.withNodes(seeds) : quick.withSentinels(seeds))) {
                Run run = new Run(redis, console, seeds);
                for (int round = Round.choose(2, 6); round > 0; round--) {
                    run.round();
                }
            }
        }
    }

    private final class Run {
        private final VedetteDeployment redis;
        private final ConsoleClient console;
        private final List<String> seeds;
        /** One key of each shard. */
        private final List<String> keys;

        private final Set<VedetteNode> hit = new HashSet<>();

        Run(VedetteDeployment redis, ConsoleClient console, List<String> seeds) {
            this.redis = redis;
            this.console = console;
            this.seeds = seeds;
            keys = redis.masters().stream()
                    .map(master -> Stream.iterate(0, i -> i + 1)
                            .map(i -> "key" + i)
                            .filter(key -> redis.masterOf(key).equals(master))
                            .findFirst()
                            .orElseThrow())
                    .toList();
        }

        void round() {
            Assessment before = awaitAgreement(Optional.of(true));
            boolean predictable = true;
            for (int step = 0; step < 2; step++) {
                Fault fault = pick(Stream.of(Fault.values())
                        .filter(kind -> kind != Fault.SENTINEL_CRASH
                                || !redis.sentinels().isEmpty()));
                VedetteNode node = inject(fault);
                history.add(fault + " " + node.address());
                boolean isLoss = fault == Fault.CRASH || fault == Fault.SENTINEL_CRASH || fault == Fault.FREEZE;
                before = awaitAgreement(isLoss && predictable ? prediction(before, node) : Optional.empty());
                // These take effect later, and the assessment may precede that.
                predictable &= fault != Fault.PARTITION && fault != Fault.FAILOVER;
            }
            Eventually.holds("the remedies have worked " + context(), () -> {
                Assessment status = console.status(seeds);
                status.conditions().forEach(this::follow);
                assertEquals(Assessment.Health.HEALTHY, status.health(), status.conditions()::toString);
            });
            history.add("remedies");
            awaitAgreement(Optional.of(true));
            // A fault that harms neither writes nor failovers has no remedy.
            redis.heal();
            redis.servers().forEach(server -> {
                send(server, "CLIENT", "UNPAUSE");
                send(server, "CONFIG", "SET", "maxmemory", "0");
            });
            redis.awaitStable();
            hit.clear();
        }

        private <T> T pick(Stream<T> choices) {
            List<T> all = choices.toList();
            return all.get(random.nextInt(all.size()));
        }

        private VedetteNode inject(Fault fault) {
            List<VedetteNode> candidates = switch (fault) {
                case SENTINEL_CRASH -> redis.sentinels();
                case PAUSE, MAXMEMORY ->
                    redis.masters().stream().allMatch(hit::contains) ? redis.servers() : redis.masters();
                case FAILOVER -> redis.sentinels().isEmpty() ? redis.replicas() : redis.sentinels();
                default -> redis.servers();
            };
            VedetteNode node = pick(candidates.stream().filter(candidate -> !hit.contains(candidate)));
            hit.add(node);
            switch (fault) {
                case CRASH, SENTINEL_CRASH -> node.kill();
                case SHUTDOWN -> node.shutdown();
                case FREEZE -> node.pause();
                case PARTITION -> node.partition();
                case PAUSE -> send(node, "CLIENT", "PAUSE", "600000", "WRITE");
                case MAXMEMORY -> send(node, "CONFIG", "SET", "maxmemory", "1");
                case FAILOVER ->
                    send(
                            node,
                            redis.sentinels().isEmpty()
                                    ? new String[] {"CLUSTER", "FAILOVER"}
                                    : new String[] {"SENTINEL", "FAILOVER", redis.masterName()});
            }
            return node;
        }

        /** Returns whether writes must survive the loss of this process, according to the earlier assessment. */
        private Optional<Boolean> prediction(Assessment before, VedetteNode lost) {
            if (before.health() == Assessment.Health.HEALTHY) {
                return Optional.of(true);
            }
            return before.conditions().stream()
                            .anyMatch(condition -> condition.code().equals("no-spare")
                                    && condition.detail().text().contains(lost.address()))
                    ? Optional.of(false)
                    : Optional.empty();
        }

        private Assessment awaitAgreement(Optional<Boolean> expected) {
            return Eventually.match(
                    "all reports agree with the client " + context(),
                    () -> {
                        boolean writes = clientWrites();
                        assertEquals(expected.orElse(writes), writes, "the client");
                        assertEquals(
                                writes ? 200 : 503,
                                console.fetch("health/writes").statusCode(),
                                "/health/writes");
                        PrometheusText metrics =
                                PrometheusText.parse(console.fetch("metrics").body());
                        assertEquals(
                                writes ? 0 : 1,
                                metrics.value("vedette_health", "state", "unavailable"),
                                "vedette_health");
                        assertEquals(
                                writes,
                                metrics.samples().stream()
                                        .noneMatch(sample -> sample.metric().equals("vedette_shard_writable")
                                                && sample.value() == 0),
                                "vedette_shard_writable");
                        JsonObject state = console.get("state");
                        assertEquals(
                                writes,
                                !ConsoleClient.column(state, "families", "writes")
                                        .contains("no"),
                                () -> state.getJsonArray("conditions").encode());
                        Assessment status = console.status(seeds);
                        assertEquals(Optional.of(writes), status.acceptsWrites(), status.conditions()::toString);
                        assertEquals(writes, clientWrites(), "the client, afterwards");
                        return status;
                    },
                    _ -> true);
        }

        /** Returns whether each shard has a server that acknowledges a write. */
        private boolean clientWrites() {
            return keys.stream()
                    .allMatch(key -> Stream.concat(Stream.of(redis.masterOf(key)), redis.servers().stream())
                            .distinct()
                            .anyMatch(server -> send(server, "SET", key, "value")));
        }

        /** Applies the problem's remedy to its nodes. */
        private void follow(Condition problem) {
            String remedy = problem.advice().text();
            Stream.concat(redis.servers().stream(), redis.sentinels().stream())
                    .filter(node -> problem.nodes().contains(node.address()) || remedy.contains(node.address()))
                    .forEach(node -> {
                        if (remedy.matches("(?i).*\\bstart\\b.*") && !node.isRunning()) {
                            node.restart();
                        } else if (remedy.contains("network") && node.isRunning()) {
                            node.resume();
                            node.heal();
                        } else if (remedy.matches("(?i).*resume writes.*")) {
                            send(node, "CLIENT", "UNPAUSE");
                        } else if (remedy.matches("Raise (its )?maxmemory.*")) {
                            send(node, "CONFIG", "SET", "maxmemory", "0");
                        }
                    });
        }

        private String context() {
            return "(-Dvedette.sim.seed=" + seed + ", after " + history + ")";
        }
    }

    /** Returns whether the node replies in time, and without an error. */
    private static boolean send(VedetteNode node, String... command) {
        try (Socket socket = new Socket(node.host(), node.port());
                TestClient client = new TestClient(socket)) {
            socket.setSoTimeout(WRITE_MILLIS);
            return !client.call(command).isError();
        } catch (IOException unreachable) {
            return false;
        }
    }
}
