package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.system.peers.SentinelScenario.Fault;
import dev.vedette.system.peers.SentinelScenario.Outcome;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the same faults on a group of Vedette and on one of Redis 8.8. Vedette must accept and keep every write that Redis does. */
@Isolated("under foreign load, sentinels rightly fail over a starved master in only one of the groups")
class SentinelScenariosLive {

    static LongStream seeds() {
        long first = Long.getLong("vedette.peers.seed", 0);
        return LongStream.range(first, first + Integer.getInteger("vedette.peers.seeds", Round.choose(3, 6)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void neverWorseThanRedis(long seed, @TempDir Path directory) throws Exception {
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<Outcome> played = thread.submit(() -> play(Maker.REDIS, seed, directory));
            Outcome vedette = play(Maker.VEDETTE, seed, directory);
            Outcome redis = played.get();
            assertFalse(redis.kept().isEmpty());
            assertEquals(
                    List.of(),
                    missing(redis.accepted(), vedette.accepted()),
                    "seed " + seed + ": writes without a master");
            assertEquals(List.of(), missing(redis.kept(), vedette.kept()), "seed " + seed + ": lost writes");
        }
    }

    private static List<String> missing(Set<String> redis, Set<String> vedette) {
        return redis.stream().filter(key -> !vedette.contains(key)).toList();
    }

    private static Outcome play(Maker maker, long seed, Path directory) throws IOException {
        try (Deployment group = new Deployment(directory.resolve(maker.name()))) {
            group.withPeer(maker == Maker.REDIS ? Peer.REDIS8 : null);
            // Replicas log in with the minimal permissions.
            group.startGroup(
                    1 + Math.floorMod(seed, 2),
                    "appendonly yes",
                    "appendfsync always",
                    "shutdown-timeout 1",
                    "user copier on >" + SentinelScenario.PASSWORD + " +psync +replconf +ping",
                    "masteruser copier",
                    "masterauth " + SentinelScenario.PASSWORD);
            group.startSentinels(
                    3,
                    2,
                    "sentinel down-after-milliseconds mymaster " + SentinelScenario.DOWN_AFTER_SECONDS * 1000,
                    "sentinel failover-timeout mymaster 6000");
            for (Node sentinel : group.sentinels()) {
                TestClient.text(sentinel.port(), "SENTINEL", "DEBUG", "info-period", "1000", "publish-period", "500");
            }
            return new SentinelScenario(group, seed).play(faults(seed));
        }
    }

    /** Any three consecutive seeds cover every fault. The long round adds random ones. */
    private static List<Fault> faults(long seed) {
        List<Fault> all = List.of(Fault.values());
        int first = Math.floorMod(2 * seed, all.size());
        List<Fault> faults = new ArrayList<>(all.subList(first, first + 2));
        new Random(seed).ints(Round.choose(0, 2), 0, all.size()).forEach(index -> faults.add(all.get(index)));
        return faults;
    }
}
