package dev.vedette.launcher.node;

import dev.vedette.launcher.log.NodeLog;
import dev.vedette.machine.ProcessLimits;
import dev.vedette.net.LocalPorts;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.RandomId;
import dev.vedette.syntax.Words;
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
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warms up the JIT by running temporary in-process servers for a few seconds, so that request handling and replication
 * are compiled before real clients and replicas need them. Interpreted, a first full sync takes much longer
 * and slows all clients.
 *
 * <p>There are three servers: a master, its replica and one that runs {@link EveryCommand}. They use their own Vert.x
 * instance, a temporary directory, loopback ports and a random password, and leave nothing behind. The warm-up works a
 * third of the time and sleeps for the rest, and it pauses while the real server or other processes are busy. A failure stops only
 * the warm-up.
 *
 * <p>The master writes an AOF if the real server does. Replies then wait for the disk, and compiled code that has never seen
 * them wait would be discarded at the first real write.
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

    /** True during an AOT cache training run, which needs no delay or throttling. */
    private static final boolean TRAINING = Boolean.getBoolean("vedette.training");

    /** Delays the warm-up so that it does not compete with startup and the first clients. */
    private static final long DELAY_MILLIS = TRAINING ? 0 : 5000;

    /** The warm-up needs about 80 file descriptors, and is skipped if the limit is below this value. */
    private static final int DESCRIPTORS_MIN = 1024;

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

    private static final int KEYS = 3000;
    private static final int VALUE_BYTES = 100;
    private static final int PIPELINE = 16;
    private static final int POOL_SIZE = 16;
    private static final int POOL_ROUNDS = 30;
    private static final int SCRIPT_PIPELINES = 24;
    private static final int ROUNDS_PER_OFF_HEAP = 3;
    private static final int OFF_HEAP_PIPELINES = 24;
    private static final int CACHE_PIPELINES = 48;
    private static final long TIMEOUT_SECONDS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);
    private static final long POLL_MILLIS = 5;
    private static final Pattern USED_MEMORY = Pattern.compile("used_memory:(\\d+)");
    /** After each step, sleep for this multiple of the step's duration. */
    private static final int SLEEP_FACTOR = TRAINING ? 0 : 2;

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

    private final NodeLog log = new NodeLog("warm-up");
    private final Random random = new Random();
    private final String password;
    private final Path directory;
    private final SpareCpu cpu;
    private final Aof aof;
    private final Vertx vertx;
    private final List<ServerNode> nodes = new ArrayList<>();

    private WarmUp(Path directory, SpareCpu cpu, Aof aof) {
        this.cpu = cpu;
        this.aof = aof;
        this.directory = directory;
        log.writeTo(directory.resolve("log"));
        this.password = RandomId.next();
        this.vertx = NodeVertx.start(1, log);
    }

    /**
     * Starts the warm-up on its own thread. Call it on the real server's event loop.
     *
     * @param aof the real server's use of the AOF
     * @param progress receives the state: pending, running, then done or failed; or off if skipped
     * @param outcomeLog receives the outcome at DEBUG level
     * @return the thread; interrupt it to stop the warm-up
     */
    static Thread begin(Aof aof, Consumer<String> progress, System.Logger outcomeLog) {
        progress.accept("pending");
        Path loop = SpareCpu.currentThread(PROC);
        return Thread.ofPlatform().daemon().name("vedette-warm-up").start(() -> {
            try {
                SpareCpu cpu = new SpareCpu(PROC, loop, BUSY_WAIT_MAX);
                TimeUnit.MILLISECONDS.sleep(DELAY_MILLIS);
                if (ProcessLimits.descriptors() < DESCRIPTORS_MIN) {
                    progress.accept("off");
                    outcomeLog.log(Level.DEBUG, "Skipping the warm-up: the file descriptor limit is too low");
                    return;
                }
                progress.accept("running");
                long began = System.nanoTime();
                runOnce(Path.of(System.getProperty("java.io.tmpdir")), cpu, aof, ROUNDS);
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
    static void runOnce(Path temporary, SpareCpu cpu, Aof aof, int rounds)
            throws IOException, FatalConfigException, ExecutionException, TimeoutException, InterruptedException {
        try (WarmUpDirectory directory = WarmUpDirectory.create(temporary)) {
            cpu.await();
            WarmUp warmUp = new WarmUp(directory.path(), cpu, aof);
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

    private int start(String name, boolean appendOnly)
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
                "repl-diskless-sync-delay 0");
        Path file = Files.writeString(directory.resolve(name + ".conf"), directives);
        ServerConfig config = ServerConfig.parse(file, "", directory, false);
        ServerNode node = ServerNode.of(vertx, config, log, status -> {});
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
        try (ClientPool master = new ClientPool(masterPort);
                ClientPool replica = new ClientPool(replicaPort)) {
            fill(master);
            for (int round = 0; round < rounds; round++) {
                if (aof == Aof.FSYNC_ALWAYS) {
                    master.ask(
                            "CONFIG SET appendfsync " + (round % ROUNDS_PER_FSYNC_ALWAYS == 0 ? "always" : "everysec"));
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
        Vertx other = NodeVertx.start(1, log);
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
        TimeUnit.NANOSECONDS.sleep(SLEEP_FACTOR * (System.nanoTime() - began));
    }

    private void end() throws ExecutionException, TimeoutException, InterruptedException {
        try {
            for (ServerNode node : nodes) {
                await(node.shutdown(""));
            }
        } finally {
            await(vertx.close());
        }
    }

    private static <T> T await(Future<T> future) throws ExecutionException, TimeoutException, InterruptedException {
        return future.toCompletionStage().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** A pool of clients for one server. Single commands use the first client. Any error reply throws. */
    private final class ClientPool implements AutoCloseable {
        private final List<RawConnection> clients = new ArrayList<>();

        ClientPool(int port) throws IOException {
            for (int i = 0; i < POOL_SIZE; i++) {
                clients.add(RawConnection.loopback(port, TIMEOUT));
            }
            askAll(() -> "AUTH " + password);
        }

        Frame ask(String command) throws IOException {
            clients.getFirst().send(arguments(command));
            return requireSuccess(clients.getFirst().reply());
        }

        void ask(List<String> commands) throws IOException {
            RawConnection client = clients.getFirst();
            client.sendAll(commands.stream().map(ClientPool::arguments).toList());
            for (int i = 0; i < commands.size(); i++) {
                requireSuccess(client.reply());
            }
        }

        void askAll(Supplier<String> command) throws IOException {
            for (RawConnection client : clients) {
                client.send(arguments(command.get()));
            }
            for (RawConnection client : clients) {
                requireSuccess(client.reply());
            }
        }

        private static List<String> arguments(String command) {
            return Objects.requireNonNull(Words.split(command), "unbalanced quotes");
        }

        private static Frame requireSuccess(Frame reply) throws IOException {
            if (reply.isError()) {
                throw new IOException(reply.text());
            }
            return reply;
        }

        @Override
        public void close() {
            clients.forEach(RawConnection::close);
        }
    }
}
