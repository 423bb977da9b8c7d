package dev.vedette.store.connection;

import dev.vedette.commands.CommandTable;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.feed.Lookahead;
import dev.vedette.store.command.feed.ParsedRead;
import dev.vedette.store.platform.thread.Doorbell;
import dev.vedette.store.platform.thread.Mailbox;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The store's end of one {@link IoLoop}. It lends sockets to the loop, takes them back, and routes the loop's reports
 * to their connections. Thread: the store's event loop.
 *
 * <pre>
 *   DirectPath --lend--> HeldPath --SERVED--> RelayPath --recall--> HeldPath --RELEASED--> DirectPath
 * </pre>
 *
 * <p>A socket that cannot be detached because it has unsent bytes returns to its previous path.
 */
final class LoopLink {

    private record Lent(ClientConnection connection, DirectPath home, RelayPath relay) {}

    private final Keyspace keyspace;
    private final EventLoop storeLoop;
    private final IoLoop loop;
    private final Doorbell bell;
    private final Mailbox.Writer orders;
    private final Mailbox.Reader reports;
    private final ParsedRead read;
    private final Runnable publishSoon;
    private final BitSet slots = new BitSet();
    private final int[] readsAhead = new int[Lookahead.COMMANDS_MAX];
    private final long[] hashes = new long[Lookahead.COMMANDS_MAX];
    private @Nullable Lent[] lent = new Lent[16];
    private byte @Nullable [] message;
    private int prefetchedReads;
    private long marked;

    /**
     * @param storeBell triggers a call to {@link #readReports}
     * @param publishSoon schedules {@link #mark} and {@link #publish} for the end of the event-loop iteration
     */
    LoopLink(
            Keyspace keyspace,
            CommandTable<Command> commands,
            EventLoop storeLoop,
            Doorbell storeBell,
            EventLoop ioLoop,
            Runnable publishSoon) {
        Mailbox.Ends out = Mailbox.open();
        Mailbox.Ends in = Mailbox.open();
        this.keyspace = keyspace;
        this.storeLoop = storeLoop;
        this.loop = new IoLoop(ioLoop, out.reader(), in.writer(), storeBell, commands, keyspace.isBySlot());
        this.bell = new Doorbell(ioLoop, out.reader()::hasMail, loop::readOrders);
        this.orders = out.writer();
        this.reports = in.reader();
        this.read = new ParsedRead(reports);
        this.publishSoon = publishSoon;
    }

    // ------------------------------------------------------------------ sockets

    /** Returns the number of sockets on this loop, including those in transit. */
    int sockets() {
        return slots.cardinality();
    }

    void lend(ClientConnection connection, DirectPath home) {
        int slot = slots.nextClearBit(0);
        slots.set(slot);
        if (slot == lent.length) {
            lent = Arrays.copyOf(lent, slot * 2);
        }
        LoopSocket remote = new LoopSocket(loop, slot, home);
        lent[slot] = new Lent(connection, home, new RelayPath(this, slot, remote));
        connection.hold();
        Channel channel = home.context().channel();
        channel.pipeline().addLast(new CloseGuard(() -> storeLoop.execute(connection::closeRequested)));
        SocketMove.detach(channel, outcome -> {
            switch (outcome) {
                case DETACHED -> orders().attach(Mail.ADOPT, slot, remote);
                case STAYED -> comeHome(free(slot));
                case CLOSED -> free(slot).connection.closedElsewhere();
            }
        });
    }

    /** Requests the return of up to {@code most} sockets that have little or nothing to send. */
    void recall(int most) {
        int left = most;
        for (int slot = slots.nextSetBit(0); slot >= 0 && left > 0; slot = slots.nextSetBit(slot + 1)) {
            if (Objects.requireNonNull(lent[slot]).connection.recall()) {
                left--;
            }
        }
    }

    private Lent free(int slot) {
        Lent socket = Objects.requireNonNull(lent[slot]);
        lent[slot] = null;
        slots.clear(slot);
        return socket;
    }

    private void takeBack(Lent socket) {
        SocketMove.attach(socket.home.context().channel(), storeLoop, attached -> {
            if (attached) {
                comeHome(socket);
            } else {
                socket.connection.closedElsewhere();
            }
        });
    }

    private static void comeHome(Lent socket) {
        remove(socket, LoopSocket.class);
        remove(socket, CloseGuard.class);
        socket.connection.arrived(socket.home);
    }

    private static void remove(Lent socket, Class<? extends ChannelHandler> handler) {
        SocketMove.removeIfPresent(socket.home.context().channel(), handler);
    }

    // ------------------------------------------------------------------ orders

    /** Returns the order mailbox, and schedules publishing for the end of the event-loop iteration. */
    Mailbox.Writer orders() {
        publishSoon.run();
        return orders;
    }

    /** Sets the message that subsequent {@link Mail#WRITE_MESSAGE} orders refer to. */
    @SuppressWarnings("ReferenceEquality")
    void setMessage(byte[] next) {
        if (message != next) {
            message = next;
            orders().attach(Mail.MESSAGE, 0, next);
        }
    }

    /** Includes all orders written so far in the next {@link #publish}. */
    void mark() {
        marked = orders.position();
    }

    void publish() {
        if (orders.publish(marked)) {
            bell.ring();
        }
    }

    /**
     * Blocks while the I/O loop is far behind. Otherwise a publisher could outrun it and push even fast subscribers
     * over their output limits. This waits only for the loop's processing, never for a client.
     */
    void awaitLoop() {
        while (orders.backlogBytes() > IoLoop.BACKLOG_BYTES_MAX && loop.isWorking()) {
            LockSupport.parkNanos(IoLoop.BACKLOG_PAUSE_NANOS);
        }
    }

    // ------------------------------------------------------------------ reports

    boolean hasReports() {
        return reports.hasMail();
    }

    /**
     * Processes a batch of reports. Never re-entered: scripts, which run nested event-loop iterations, first move to
     * their own task.
     */
    void readReports() {
        reports.beginBatch();
        while (reports.next()) {
            Lent socket = Objects.requireNonNull(lent[reports.subject()]);
            try {
                readReport(socket);
            } catch (RuntimeException | OutOfMemoryError failure) {
                socket.connection.failed(failure);
            }
        }
    }

    private void readReport(Lent socket) {
        ClientConnection connection = socket.connection;
        switch (reports.kind()) {
            case Mail.READ -> {
                prefetch(connection);
                read.open();
                connection.received(read);
            }
            case Mail.SERVED -> connection.arrived(socket.relay);
            case Mail.WRITABLE -> {
                socket.relay.writable();
                connection.writable();
            }
            case Mail.END_OF_INPUT -> connection.inputEnded();
            case Mail.FAILED -> connection.failed(reports.detach(Throwable.class));
            case Mail.RELEASED -> takeBack(free(reports.subject()));
            case Mail.CLOSED -> free(reports.subject()).connection.closedElsewhere();
            default -> throw new IllegalStateException("unknown report kind: " + reports.kind());
        }
    }

    /**
     * Prefetches keys across connections, as {@link Lookahead} does within a pipeline. Assumes that they all use the
     * first connection's database.
     */
    private void prefetch(ClientConnection first) {
        if (prefetchedReads == 0) {
            prefetchedReads = reports.peek(Mail.READ, readsAhead);
            for (int i = 0; i < prefetchedReads; i++) {
                hashes[i] = ParsedRead.firstHash(reports.array(), readsAhead[i]);
            }
            keyspace.database(first.session().database()).prefetch(hashes, prefetchedReads, null);
        }
        prefetchedReads--;
    }
}
