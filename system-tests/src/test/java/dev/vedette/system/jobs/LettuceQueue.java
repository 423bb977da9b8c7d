package dev.vedette.system.jobs;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.KeyValue;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisListCommands;
import io.lettuce.core.cluster.RedisClusterClient;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** LPUSH and BRPOP on Lettuce, without any error handling. A lost reply either loses a job or adds it twice. */
final class LettuceQueue implements JobQueue {

    private static final int CONNECTIONS = 3;
    private static final long JOB_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Lettuce logs every reconnection. The reference keeps the level from being garbage-collected. */
    private static final Logger LOG = Logger.getLogger("io.lettuce");

    private final Queue<String> added = new ConcurrentLinkedQueue<>();
    private final Queue<String> done = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AbstractRedisClient client;
    private final List<Future<?>> producers;
    private final List<Future<?>> workers;
    private volatile boolean adding = true;

    private LettuceQueue(AbstractRedisClient client, Supplier<RedisListCommands<String, String>> connect) {
        this.client = client;
        producers = IntStream.range(0, CONNECTIONS)
                .<Future<?>>mapToObj(id -> threads.submit(() -> produce(id, connect.get())))
                .toList();
        workers = IntStream.range(0, CONNECTIONS)
                .<Future<?>>mapToObj(_ -> threads.submit(() -> work(connect.get())))
                .toList();
    }

    static JobQueue start(Deployment deployment) {
        LOG.setLevel(Level.SEVERE);
        if (deployment.isCluster()) {
            RedisClusterClient client = RedisClusterClient.create(deployment.seedPorts().stream()
                    .map(port -> RedisURI.create("127.0.0.1", port))
                    .toList());
            return new LettuceQueue(client, () -> client.connect().sync());
        }
        RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId(Deployment.MASTER);
        deployment.seedPorts().forEach(port -> uri.withSentinel("127.0.0.1", port));
        RedisClient client = RedisClient.create(uri.build());
        client.connectPubSub().sync().subscribe("news"); // must move to each new master, although it never writes
        return new LettuceQueue(client, () -> client.connect().sync());
    }

    private void produce(int id, RedisListCommands<String, String> redis) {
        for (int number = 0; adding; number++) {
            String job = id + "-" + number;
            redis.lpush("jobs", job);
            added.add(job);
            LockSupport.parkNanos(JOB_INTERVAL_NANOS);
        }
    }

    private void work(RedisListCommands<String, String> redis) {
        while (!threads.isShutdown()) {
            KeyValue<String, String> job = redis.brpop(1, "jobs");
            if (job != null) {
                done.add(job.getValue());
            }
        }
    }

    @Override
    public Progress progress() {
        boolean stopped = producers.stream().allMatch(Future::isDone);
        for (Future<?> task :
                Stream.concat(producers.stream(), workers.stream()).toList()) {
            if (task.state() == Future.State.FAILED) {
                throw new Eventually.Hopeless("Lettuce has failed: " + task.exceptionNow());
            }
        }
        return new Progress(stopped, List.copyOf(added), List.copyOf(done));
    }

    @Override
    public void stopAdding() {
        adding = false;
    }

    @Override
    public void close() {
        stopAdding();
        threads.shutdownNow();
        client.shutdownAsync(); // the blocking variant can hang while a cluster client reconnects
    }

    @Override
    public String toString() {
        return "Lettuce";
    }
}
