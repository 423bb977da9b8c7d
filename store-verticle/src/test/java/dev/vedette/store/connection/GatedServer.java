package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore;
import dev.vedette.store.ServerEnvironment;
import dev.vedette.store.StoreServer;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.aof.ManualDisk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A store with real connections on embedded channels, whose event loop runs one task at a time. */
final class GatedServer implements ServerEnvironment {

    final StoreServer store;
    final ManualDisk disk;
    /** Receives each batch when the replication verticle would write it to the replicas' sockets. */
    Consumer<ToReplication.ChangeBatch> onReplicated = batch -> {};

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Due> timers = new ArrayList<>();
    private long nowMillis = 1_700_000_000_000L;
    final Clients clients;
    private boolean takingChanges;

    private record Due(long atMillis, Runnable task) {}

    GatedServer() throws FatalConfigException {
        ServerConfig config = ServerConfig.of(Path.of("target").toAbsolutePath(), "notify-keyspace-events E$");
        NodeFacts facts = new NodeFacts("test", "/test/vedette-server", "memory", 1, () -> "off");
        store = new StoreServer(config, facts, this, System.getLogger("test"));
        store.dataset.changes.open(0);
        store.dataset.replication.keepStream();
        disk = new ManualDisk(store.dataset.appendOnly.progress);
        IoThreads unused = new IoThreads(
                stub(ContextInternal.class, _ -> null), store.instance, store.dataset, store.stats, store.commands);
        clients = new Clients(
                store.instance,
                store.dataset,
                store.clients.registry,
                store.memory,
                store.stats,
                store.commands,
                store.dispatcher,
                store.users,
                unused,
                this::later,
                this::later);
    }

    private static <T> T stub(Class<T> type, Function<String, @Nullable Object> onCall) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> onCall.apply(method.getName())));
    }

    /** A client. Output counts as received once it is written to the channel, because any flush could send it. */
    final class Peer extends ChannelOutboundHandlerAdapter {
        final EmbeddedChannel channel = new EmbeddedChannel();
        final ClientConnection connection = ClientConnection.open(
                clients, stub(NetSocketInternal.class, this::socketCall), "127.0.0.1:1", "127.0.0.1:2");
        private final StringBuilder partial = new StringBuilder();
        private final Consumer<String> onLine;
        private boolean stalled;

        /** @param onLine receives each line of output, except the headers of arrays and bulk strings */
        Peer(Consumer<String> onLine) {
            this.onLine = onLine;
            store.users.resetToDefaultUser(connection.session());
            store.clients.registry.add(connection.session());
            channel.pipeline().addLast(this, connection);
        }

        private @Nullable Object socketCall(String method) {
            if (method.equals("channelHandlerContext")) {
                return stub(ChannelHandlerContext.class, _ -> channel);
            }
            channel.close();
            return null;
        }

        /** Delivers inline commands in one read, without the event that ends a series of reads. */
        void receive(String... commands) {
            channel.pipeline()
                    .fireChannelRead(Unpooled.copiedBuffer(String.join("\r\n", commands) + "\r\n", ISO_8859_1));
        }

        void send(String... commands) {
            receive(commands);
            channel.pipeline().fireChannelReadComplete();
        }

        /** Leaves all further output in the channel, like a client that has stopped reading. */
        void stall() {
            stalled = true;
        }

        /** Takes the oldest buffers that {@link #stall} has left in the channel. */
        void read(int buffers) {
            ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
            unsent.addFlush();
            for (int i = 0; i < buffers && unsent.current() instanceof ByteBuf bytes; i++) {
                split(bytes);
                unsent.remove();
            }
            runTasks();
        }

        /** Reads until the server sends nothing more. */
        void readAll() {
            while (channel.isOpen() && DirectPath.unsentBytesOf(channel) > 0) {
                read(1);
            }
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            if (!stalled) {
                context.flush();
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (stalled) {
                context.write(message, promise);
                return;
            }
            ByteBuf bytes = (ByteBuf) message;
            split(bytes);
            bytes.release();
            promise.trySuccess();
        }

        private void split(ByteBuf bytes) {
            int searched = partial.length();
            partial.append(bytes.toString(ISO_8859_1));
            for (int end = partial.indexOf("\n", searched); end >= 0; end = partial.indexOf("\n")) {
                String line = partial.substring(0, end - 1);
                partial.delete(0, end + 1);
                if (!line.startsWith("$") && !line.startsWith("*")) {
                    onLine.accept(line);
                }
            }
        }
    }

    /** Connects a replica, or reports its acknowledgement. */
    void replicaAt(long offset) {
        store.reports.take(
                new ToStore.ReplicaProgress(9999, "127.0.0.1", 1, ToStore.ReplicaStatus.ONLINE, offset, -1, 0, 0));
    }

    void syncAll() {
        runTasks();
        disk.synced(store.dataset.changes.offset(), store.dataset.changes.sequence());
        runTasks();
    }

    /** Moves the clock forward, and runs the timers that were due by then. */
    void advance(long millis) {
        nowMillis += millis;
        store.instance.clock.tick();
        List<Due> due =
                timers.stream().filter(timer -> timer.atMillis <= nowMillis).toList();
        timers.removeAll(due);
        due.forEach(timer -> timer.task.run());
        runTasks();
    }

    boolean runTask() {
        Runnable task = tasks.poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    void runTasks() {
        while (!tasks.isEmpty()) {
            runTask();
        }
    }

    @Override
    public void later(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void changed() {
        if (!takingChanges) {
            takingChanges = true;
            later(() -> {
                takingChanges = false;
                store.replicasFirst.endIteration();
            });
        }
    }

    @Override
    public void send(ToReplication record) {
        if (record instanceof ToReplication.ChangeBatch batch) {
            later(() -> {
                onReplicated.accept(batch);
                batch.bytes().release();
            });
        }
    }

    @Override
    public Timer after(long delayMillis, Runnable task) {
        Due timer = new Due(nowMillis + delayMillis, task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    @Override
    public long nowMillis() {
        return nowMillis;
    }

    @Override
    public void aside(Runnable task) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void roleChanged(boolean replica) {}

    @Override
    public void end() {}
}
