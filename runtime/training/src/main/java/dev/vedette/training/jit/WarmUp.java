package dev.vedette.training.jit;

import dev.vedette.machine.ProcessLimits;
import dev.vedette.net.LocalPorts;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ServerLog;
import dev.vedette.server.HostedServer;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.RandomId;
import dev.vedette.topology.WriteQuorum;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warms up the JIT by running temporary in-process servers for a few seconds, so that request handling and replication
 * are compiled before real clients and replicas need them. Interpreted, a first full sync takes much longer
 * and slows all clients.
 *
 * <p>There are three servers: a master, its replica and one that runs {@link EveryCommand}. They use their own Vert.x
 * instance, a temporary directory, loopback ports and a random password, and leave nothing behind. On a machine that
 * other processes keep busy, the warm-up works a third of the time. It works far less while the real server has clients, and pauses while that or other processes are busy. A failure stops only
 * the warm-up.
 *
 * <p>The master writes an AOF if the real server does. Replies then wait for the disk, and compiled code that has never seen
 * them wait would be discarded at the first real write. For the same reason, a real server in quorum mode adds a {@link QuorumWorkload}.
 */
final class WarmUp {

    /** The AOF mode to warm up. Each mode has its own code path. */
    enum Aof {
        NONE,
        /** {@code appendfsync everysec} or {@code no}: replies wait for the write, but not for an fsync. */
        WRITE,
        FSYNC_ALWAYS;

        static Aof of(ServerConfig config) {
            if (!config.getBool("appendonly")) {
                return NONE;
            }
            return config.getString("appendfsync").equals("always") ? FSYNC_ALWAYS : WRITE;
        }
    }

    /** The code paths of the real server that depend on its configuration. */
    record Profile(Aof aof, boolean quorum) {
        static Profile of(ServerConfig config) {
            return new Profile(
                    Aof.of(config),
                    WriteQuorum.parse(config.getString("write-quorum")).enabled());
        }
    }

    /** True during an AOT cache training run, which needs no delay or throttling. */
    private static final boolean TRAINING = Boolean.getBoolean("vedette.training");

    /** Delays the warm-up so that it does not compete with startup and the first clients. */
    private static final long DELAY_MILLIS = TRAINING ? 0 : 5000;

    /** The warm-up needs about 80 file descriptors, and is skipped if the limit is below this value. */
    private static final int DESCRIPTORS_MIN = 1024;

    /** Starting the servers is the longest step, so it waits for a pause in the clients' commands. */
    private static final Duration START_WAIT_MAX = Duration.ofSeconds(TRAINING ? 0 : 60);

    private static final Path PROC = Path.of("/proc");
    static final int ROUNDS = 30;

    /** The longest total wait for spare CPU. Several servers that start together would saturate a small machine. */
    private static final Duration BUSY_WAIT_MAX = Duration.ofSeconds(TRAINING ? 0 : 90);

    /**
     * An event loop is shut down at this interval, so that the final shutdown does not deoptimize the compiled code.
     */
    private static final int ROUNDS_PER_END = 8;

    /** The master fsyncs each write only in every n-th round, because the real server may use the same disk. */
    private static final int ROUNDS_PER_FSYNC_ALWAYS = 3;

    private static final int QUORUM_STEPS = 2;
    private static final int KEYS = 3000;
    private static final int VALUE_BYTES = 100;
    private static final int PIPELINE = 16;
    private static final int POOL_ROUNDS = 30;
    private static final int SCRIPT_PIPELINES = 24;
    private static final int ROUNDS_PER_OFF_HEAP = 3;
    private static final int OFF_HEAP_PIPELINES = 24;
    private static final int CACHE_PIPELINES = 48;
    private static final long TIMEOUT_SECONDS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);
    private static final long POLL_MILLIS = 5;
    private static final Pattern USED_MEMORY = Pattern.compile("used_memory:(\\d+)");
    /** On a shared machine, sleep for this multiple of each step's duration. */
    private static final int SLEEP_FACTOR = TRAINING ? 0 : 2;

    /** The same while the real server has clients, whose commands would wait for the CPU, the disk and the GC. */
    private static final int YIELDING_SLEEP_FACTOR = TRAINING ? 0 : 50;

    /** Command templates; {@code k} is replaced by a random key number. */
    private static final List<String> COMMANDS = List.of(
            "INCR count:k",
            "HSET hash:k field value",
            "HGET hash:k field",
            "LPUSH list:k a b",
            "RPOP list:k",
            "SADD set:k a b",
            "SISMEMBER set:k a",
            "ZADD sorted:k 1 a 2 b",
            "ZRANGE sorted:k 0 -1",
            "EXPIRE hash:k 100",
            "EXISTS list:k",
            "DEL set:k");

    private final ServerLog log = new ServerLog("warm-up");
    private final Random random = new Random();
    private final String password;
    private final Path directory;
    private final SpareCpu cpu;
    private final Aof aof;
    private final boolean quorum;
    private final Vertx vertx;
    private final List<HostedServer> nodes = new ArrayList<>();

    private WarmUp(Path directory, SpareCpu cpu, Profile profile) {
        this.cpu = cpu;
        this.aof = profile.aof;
        this.quorum = profile.quorum;
        this.directory = directory;
        log.writeTo(directory.resolve("log"));
        this.password = RandomId.next();
        this.vertx = ProcessVertx.start(1, log);
    }

    /**
     * Starts the warm-up on its own thread. Call it on the real server's event loop.
     *
     * @param hasClients tests whether clients are using the real server's data; thread-safe
     * @param progress receives the state: pending, running, then done or failed; or off if skipped
     * @param outcomeLog receives the outcome at DEBUG level
     * @return the thread; interrupt it to stop the warm-up
     */
    static Thread begin(
            Profile profile, BooleanSupplier hasClients, Consumer<String> progress, System.Logger outcomeLog) {
        progress.accept("pending");
        Path loop = SpareCpu.currentThread(PROC);
        return Thread.ofPlatform().daemon().name("vedette-warm-up").start(() -> {
            try {
                SpareCpu cpu = new SpareCpu(PROC, loop, BUSY_WAIT_MAX, hasClients);
                TimeUnit.MILLISECONDS.sleep(DELAY_MILLIS);
                if (ProcessLimits.descriptors() < DESCRIPTORS_MIN) {
                    progress.accept("off");
                    outcomeLog.log(Level.DEBUG, "Skipping the warm-up: the file descriptor limit is too low");
                    return;
                }
                progress.accept("running");
                long began = System.nanoTime();
                runOnce(Path.of(System.getProperty("java.io.tmpdir")), cpu, profile, ROUNDS);
                progress.accept("done");
                outcomeLog.log(
                        Level.DEBUG,
                        "Warmed up for " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began) + " ms");
            } catch (IOException | FatalConfigException | ExecutionException | TimeoutException prevented) {
                progress.accept("failed");
                outcomeLog.log(Level.DEBUG, "The warm-up failed: " + prevented);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Runs a complete warm-up. Blocks until its servers and files are gone. */
    static void runOnce(Path temporary, SpareCpu cpu, Profile profile, int rounds)
            throws IOException, FatalConfigException, ExecutionException, TimeoutException, InterruptedException {
        try (WarmUpDirectory directory = WarmUpDirectory.create(temporary)) {
            cpu.yieldToClients(START_WAIT_MAX);
            cpu.await();
            WarmUp warmUp = new WarmUp(directory.path(), cpu, profile);
            try {
                warmUp.play(rounds);
            } catch (IOException failure) {
                // An interrupt fails socket I/O and stays pending, which would also abort the cleanup.
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                throw failure;
            } finally {
                warmUp.end();
            }
        }
    }

    private int start(String name, boolean appendOnly, String... more)
            throws IOException, FatalConfigException, ExecutionException, TimeoutException, InterruptedException {
        int port = LocalPorts.probe(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        String directives = String.join(
                "\n",
                "port " + port,
                "bind 127.0.0.1",
                "requirepass " + password,
                "masterauth " + password,
                "dir \"" + Files.createDirectory(directory.resolve(name)) + "\"",
                "save \"\"",
                "appendonly " + (appendOnly ? "yes" : "no"),
                "databases 2",
                "loglevel warning",
                "warm-up no",
                "enable-debug-command yes",
                // Force a full sync on each reconnect, and start it without delay.
                "repl-backlog-size 16kb",
                "repl-backlog-max-size 16kb",
                "repl-diskless-sync-delay 0",
                String.join("\n", more));
        Path file = Files.writeString(directory.resolve(name + ".conf"), directives);
        ServerConfig config = ServerConfig.parse(file, "", directory, false);
        HostedServer node = HostedServer.of(vertx, config, log, status -> {});
        await(node.start());
        nodes.add(node);
        return port;
    }

    private void play(int rounds)
            throws IOException, FatalConfigException, ExecutionException, TimeoutException, InterruptedException {
        int masterPort = start("master", aof != Aof.NONE);
        int replicaPort = start("replica", false);
        int otherPort = start("other", false);
        EveryCommand commands = new EveryCommand(otherPort, masterPort, TIMEOUT, password);
        List<String> rows = EveryCommand.rows();
        RareRequests ofMaster = new RareRequests(masterPort, TIMEOUT, password);
        RareRequests ofReplica = new RareRequests(replicaPort, TIMEOUT, password);
        try (ClientPool master = connect(masterPort);
                ClientPool replica = connect(replicaPort);
                QuorumWorkload group = quorum ? startGroup() : null) {
            throttled(() -> fill(master));
            for (int round = 0; round < rounds; round++) {
                boolean fsyncs = aof == Aof.FSYNC_ALWAYS && round % ROUNDS_PER_FSYNC_ALWAYS == 0;
                if (aof == Aof.FSYNC_ALWAYS) {
                    master.ask("CONFIG SET appendfsync " + (fsyncs ? "always" : "everysec"));
                }
                for (int i = 0; group != null && i < (fsyncs ? 1 : QUORUM_STEPS); i++) {
                    throttled(() -> group.play(fsyncs));
                }
                throttled(() -> {
                    replica.ask("REPLICAOF NO ONE");
                    writePipelines(master);
                });
                if (round % ROUNDS_PER_OFF_HEAP == 1) {
                    throttled(() -> useOffHeapValues(master, replica));
                }
                throttled(() -> follow(replica, masterPort));
                throttled(() -> sendSingly(master, replica));
                throttled(() -> sendConcurrently(master, replica));
                throttled(() -> {
                    int errors = ofMaster.play();
                    if (errors != RareRequests.EXPECTED_ERRORS) {
                        throw new IOException(errors + " errors instead of " + RareRequests.EXPECTED_ERRORS);
                    }
                });
                throttled(ofReplica::play);
                throttled(() -> runScripts(master));
                int from = rows.size() * round / rounds;
                int end = rows.size() * (round + 1) / rounds;
                throttled(() -> {
                    for (String row : rows.subList(from, end)) {
                        commands.play(row);
                    }
                });
                if (round % ROUNDS_PER_END == 0) {
                    startAndStopEventLoop();
                }
            }
            master.ask("FLUSHALL");
            replica.ask("REPLICAOF NO ONE");
            replica.ask("FLUSHALL");
        }
    }

    private ClientPool connect(int port) throws IOException {
        return new ClientPool(port, TIMEOUT, password);
    }

    private QuorumWorkload startGroup()
            throws IOException, FatalConfigException, ExecutionException, TimeoutException, InterruptedException {
        // The two share an event loop, and must not time out while that runs the other servers' steps.
        String patient =
                "write-quorum-timeout " + TIMEOUT.toMillis() + "\nwrite-quorum-replica-timeout " + TIMEOUT.toMillis();
        int masterPort = start("quorum-master", aof != Aof.NONE, patient);
        // A change of role would disconnect the clients.
        int replicaPort = start("quorum-replica", aof != Aof.NONE, "replicaof 127.0.0.1 " + masterPort);
        return new QuorumWorkload(connect(masterPort), connect(replicaPort), TIMEOUT);
    }

    /** Writes the data that each full sync saves and loads. */
    private void fill(ClientPool master) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            master.ask(set(i));
        }
        for (int i = 0; i < OffHeapRequests.ELEMENTS; i++) {
            master.ask(OffHeapRequests.add(i));
        }
        master.ask(OffHeapRequests.strings(random));
    }

    /** Uses the master's large collections, and the detached replica as a full cache of large strings. */
    private void useOffHeapValues(ClientPool master, ClientPool cache) throws IOException {
        cache.ask("FLUSHALL SYNC");
        Matcher used = USED_MEMORY.matcher(cache.ask("INFO memory").text());
        if (!used.find()) {
            throw new IOException("INFO memory has no used_memory field");
        }
        long limit = Long.parseLong(used.group(1)) + OffHeapRequests.CACHE_BYTES;
        cache.ask("CONFIG SET maxmemory-policy allkeys-lru maxmemory " + limit);
        for (int i = 0; i < OFF_HEAP_PIPELINES; i++) {
            master.ask(OffHeapRequests.collections(random));
        }
        for (int i = 0; i < CACHE_PIPELINES; i++) {
            cache.ask(OffHeapRequests.strings(random));
        }
        cache.ask("CONFIG SET maxmemory-policy noeviction maxmemory 0");
    }

    /** Writes more data than the backlog holds. */
    private void writePipelines(ClientPool master) throws IOException {
        List<String> commands = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            commands.clear();
            for (int command = 0; command < PIPELINE; command++) {
                commands.add(command % 4 == 3 ? get() : set(random.nextInt(KEYS)));
            }
            master.ask(commands);
        }
    }

    private static void follow(ClientPool replica, int masterPort) throws IOException, InterruptedException {
        replica.ask("REPLICAOF 127.0.0.1 " + masterPort);
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!replica.ask("INFO replication").text().contains("master_link_status:up")) {
            if (System.nanoTime() - until > 0) {
                throw new IOException("timed out waiting for the replica to sync");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Sends unpipelined commands from one client while the replica is connected. */
    private void sendSingly(ClientPool master, ClientPool replica) throws IOException {
        for (int i = 0; i < 50; i++) {
            int number = random.nextInt(KEYS);
            master.ask(set(number));
            replica.ask("GET key:" + number);
            master.ask(get());
        }
        for (String command : COMMANDS) {
            master.ask(command.replace(":k", ":" + random.nextInt(KEYS)));
        }
    }

    /** Sends one unpipelined command per client concurrently, the most common traffic pattern. */
    private void sendConcurrently(ClientPool master, ClientPool replica) throws IOException {
        for (int i = 0; i < POOL_ROUNDS; i++) {
            master.askAll(() -> set(random.nextInt(KEYS)));
            replica.askAll(this::get);
            master.askAll(this::get);
        }
    }

    private static void runScripts(ClientPool master) throws IOException {
        List<String> calls =
                ScriptRequests.pipeline(master.ask(ScriptRequests.LOAD).text());
        for (int i = 0; i < SCRIPT_PIPELINES; i++) {
            master.ask(calls);
        }
    }

    private String get() {
        return "GET key:" + random.nextInt(KEYS);
    }

    /** Builds a SET. Every fourth value is an integer, which has its own encoding and reply path. */
    private static String set(int number) {
        return "SET key:" + number + " " + (number % 4 == 0 ? Integer.toString(number) : "v".repeat(VALUE_BYTES));
    }

    private void startAndStopEventLoop() throws ExecutionException, TimeoutException, InterruptedException {
        Vertx other = ProcessVertx.start(1, log);
        try {
            await(other.timer(1));
        } finally {
            await(other.close());
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void throttled(Work work) throws IOException, InterruptedException {
        cpu.await();
        long began = System.nanoTime();
        work.run();
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        TimeUnit.NANOSECONDS.sleep(cpu.isShared() ? SLEEP_FACTOR * took.toNanos() : 0);
        cpu.yieldToClients(took.multipliedBy(YIELDING_SLEEP_FACTOR));
    }

    private void end() throws ExecutionException, TimeoutException, InterruptedException {
        try {
            for (HostedServer node : nodes) {
                await(node.shutdown(""));
            }
        } finally {
            await(vertx.close());
        }
    }

    private static <T> T await(Future<T> future) throws ExecutionException, TimeoutException, InterruptedException {
        return future.toCompletionStage().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
