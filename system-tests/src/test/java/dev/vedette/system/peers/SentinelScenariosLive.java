package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.peers.SentinelScenario.Fault;
import dev.vedette.system.peers.SentinelScenario.Outcome;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Environment;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Round;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

/**
 * Plays the same faults on a group of Vedette and on one of Redis 8.8, in the environment that the seed selects. Vedette must accept and keep every write
 * that Redis does, about as soon. With an odd seed, one of its sentinels is Redis's.
 */
@Isolated("under foreign load, sentinels rightly fail over a starved master in only one of the groups")
class SentinelScenariosLive {

    /** Covers one split vote. It is less than a back-off of twice the failover-timeout. */
    private static final Duration TOLERANCE = Duration.ofSeconds(8);

    private static final int FAULTS_PER_SEED = 3;

    static LongStream seeds() {
        long first = Long.getLong("vedette.peers.seed", 0);
        return LongStream.range(first, first + Integer.getInteger("vedette.peers.seeds", Round.choose(3, 9)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void neverWorseThanRedis(long seed, @TempDir Path directory) throws Exception {
        List<Environment> environments = List.of(Environment.values());
        environments
                .get(Math.floorMod(seed + 1, environments.size()))
                .run(SentinelScenariosLive.class, directory, seed);
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        long seed = Long.parseLong(arguments[1]);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<Outcome> played = thread.submit(() -> play(Maker.REDIS, seed, directory));
            Outcome vedette = play(Maker.VEDETTE, seed, directory);
            Outcome redis = played.get();
            assertFalse(redis.kept().isEmpty());
            assertEquals(
                    List.of(),
                    missing(redis.accepted().keySet(), vedette.accepted().keySet()),
                    "seed " + seed + ": writes without a master");
            assertEquals(List.of(), missing(redis.kept(), vedette.kept()), "seed " + seed + ": lost writes");
            redis.accepted().forEach((write, redisTook) -> {
                Duration took = Objects.requireNonNull(vedette.accepted().get(write));
                String times = "seed %d, %s, %s: %d ms, Redis %d ms"
                        .formatted(seed, Environment.CURRENT, write, took.toMillis(), redisTook.toMillis());
                System.out.println(times);
                assertTrue(took.compareTo(redisTook.plus(TOLERANCE)) <= 0, times);
            });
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
            String[] timeouts = {
                "sentinel down-after-milliseconds mymaster " + SentinelScenario.DOWN_AFTER_SECONDS * 1000,
                "sentinel failover-timeout mymaster 6000"
            };
            group.startSentinels(2, 2, timeouts);
            group.withPeer(maker == Maker.REDIS || seed % 2 != 0 ? Peer.REDIS8 : null)
                    .startSentinels(1, 2, timeouts);
            group.sentinels().forEach(SentinelScenario::shortenTimers);
            return new SentinelScenario(group, seed).play(faults(seed));
        }
    }

    /** Any three consecutive seeds cover every fault. The long round adds random ones. */
    private static List<Fault> faults(long seed) {
        List<Fault> all = List.of(Fault.values());
        List<Fault> faults = new ArrayList<>();
        for (int at = Math.floorMod(seed + 2, FAULTS_PER_SEED); at < all.size(); at += FAULTS_PER_SEED) {
            faults.add(all.get(at));
        }
        new Random(seed).ints(Round.choose(0, 1), 0, all.size()).forEach(index -> faults.add(all.get(index)));
        return faults;
    }
}
