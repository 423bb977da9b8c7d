package dev.vedette.store;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.sharding.MessageLinks;
import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.store.state.instance.Settings.Switch;
import dev.vedette.testkit.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The fixture for command tests: a store without sockets, on a virtual clock that starts at a fixed instant. */
public final class MemoryServer {

    /** The data directory of in-memory servers. Its files are never read again. */
    private static final Path FOLDER = Path.of("target", "memory-servers").toAbsolutePath();

    private final Environment environment = new Environment();
    private final ByteArrayOutputStream stream = new ByteArrayOutputStream();

    public final StoreServer store;
    public final Dispatcher dispatcher;

    /** Connects to other servers for slot migrations. A test that begins one sets this first. */
    public PeerLink.@Nullable Dialer dialer;

    /** Receives the requests of MIGRATE. */
    public OtherServers otherServers = OtherServers.NONE;

    /** Creates a server with these configuration lines and an open change stream. */
    public MemoryServer(String... configuration) {
        this(System.getLogger("test"), configuration);
    }

    public MemoryServer(System.Logger log, String... configuration) {
        this(FOLDER, log, configuration);
    }

    /** Unlike the {@code dir} directive, the directory may be on another file system. */
    public MemoryServer(Path directory, System.Logger log, String... configuration) {
        try {
            ServerConfig config = ServerConfig.of(Files.createDirectories(directory), configuration);
            NodeFacts facts = new NodeFacts(
                    "test",
                    "/test/vedette-server",
                    "memory",
                    ProcessHandle.current().pid(),
                    () -> "off");
            store = new StoreServer(config, facts, environment, log);
        } catch (FatalConfigException | IOException e) {
            throw new IllegalArgumentException(e);
        }
        dispatcher = store.dispatcher;
        store.instance.setSwitch(Switch.AUDIT_PROPAGATION, true);
        store.dataset.changes.open(0);
        store.dataset.replication.keepStream();
    }

    /** Frees the off-heap data and changes, and stops the extensions' threads. A test that has either calls this last. */
    public void release() {
        store.dataset.extensions.close();
        store.dataset.changes.close();
        store.dataset.keyspace.release();
    }

    /** Whether the server has shut down. */
    public boolean hasEnded() {
        return environment.ended;
    }

    /** Runs the tasks that other threads have posted to the event loop. */
    void runPosted() {
        for (Runnable task = environment.posted.poll(); task != null; task = environment.posted.poll()) {
            task.run();
        }
    }

    /** Runs the event loop until the condition holds. */
    public void await(BooleanSupplier done) {
        Eventually.equal("what the event loop does is done", true, () -> {
            advance(1);
            return done.getAsBoolean();
        });
    }

    public MemoryClient client() {
        return new MemoryClient(this);
    }

    /** Advances the virtual clock, and runs each timer in order at its due time. */
    public void advance(long millis) {
        long end = environment.nowMillis + millis;
        runPosted();
        while (true) {
            Due next = environment.timers.peek();
            if (next == null || next.atMillis > end) {
                break;
            }
            environment.timers.remove();
            environment.nowMillis = Math.max(environment.nowMillis, next.atMillis);
            store.instance.clock.tick();
            next.task.run();
            store.dataset.changes.endUnit(true);
        }
        environment.nowMillis = end;
        store.instance.clock.tick();
    }

    /** Returns the bytes that commands have added to the change stream since the last call. */
    public byte[] takeChanges() {
        stream.reset();
        store.dataset.changes.take((offset, bytes) -> stream.writeBytes(bytes.toArray()));
        return stream.toByteArray();
    }

    private record Due(long atMillis, long order, Runnable task) {}

    /** Virtual time. Messages for the replication verticle are discarded. */
    private final class Environment implements ServerEnvironment {

        private final PriorityQueue<Due> timers =
                new PriorityQueue<>(Comparator.comparingLong(Due::atMillis).thenComparingLong(Due::order));
        /** Tasks that other threads have posted to the event loop. */
        private final Queue<Runnable> posted = new ConcurrentLinkedQueue<>();

        private long nowMillis = 1_700_000_000_000L;
        private long order;
        private boolean ended;

        @Override
        public Timer after(long delayMillis, Runnable task) {
            Due due = new Due(nowMillis + Math.max(1, delayMillis), order++, task);
            timers.add(due);
            return () -> timers.remove(due);
        }

        @Override
        public long nowMillis() {
            return nowMillis;
        }

        @Override
        public void later(Runnable task) {
            posted.add(task);
        }

        @Override
        public void aside(Runnable task) {
            Thread.ofVirtual().start(task);
        }

        @Override
        public PeerLink.Dialer peerLinks() {
            return (node, failed) -> Objects.requireNonNull(dialer).open(node, failed);
        }

        @Override
        public MessageLinks messageLinks() {
            return new NoMessageLinks();
        }

        @Override
        public OtherServers replicationPeers() {
            return otherServers();
        }

        @Override
        public OtherServers otherServers() {
            return (server, timeoutMillis, opening, commands, replies) ->
                    otherServers.ask(server, timeoutMillis, opening, commands, replies);
        }

        @Override
        public void changed() {}

        @Override
        public void send(ToReplication record) {}

        @Override
        public void roleChanged(boolean replica) {}

        @Override
        public void end() {
            ended = true;
        }
    }
}
