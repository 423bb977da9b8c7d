package dev.vedette.store.connection;

import dev.vedette.commands.CommandTable;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.feed.ParsedRead;
import dev.vedette.store.platform.thread.Doorbell;
import dev.vedette.store.platform.thread.Mailbox;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An I/O thread's event loop. It executes socket operations ("orders") from the store's loop, and sends back socket
 * events ("reports") in one batch per iteration. {@link LoopLink} is the store's end. Thread: this I/O loop.
 */
final class IoLoop {

    /** Backpressure limit: a thread waits while its outgoing mailbox holds more unread bytes than this. */
    static final long BACKLOG_BYTES_MAX = 512 * 1024;
    /** The polling interval during that wait. */
    static final long BACKLOG_PAUSE_NANOS = 100_000;
    /** Once this many bytes have accumulated, they are published without waiting for the end of the iteration. */
    private static final int BATCH_BYTES = 32 * 1024;

    private static final byte[] NONE = new byte[0];

    private final EventLoop eventLoop;
    private final Mailbox.Reader orders;
    private final Mailbox.Writer reports;
    private final Doorbell store;
    private final ParsedRead.Encoder encoder;
    private final Runnable endIteration = this::endIteration;
    private @Nullable LoopSocket[] sockets = new LoopSocket[16];
    private byte[] message = NONE;
    private boolean publishScheduled;
    private long published;
    private volatile boolean waiting;

    IoLoop(
            EventLoop eventLoop,
            Mailbox.Reader orders,
            Mailbox.Writer reports,
            Doorbell store,
            CommandTable<Command> commands,
            boolean bySlot) {
        this.eventLoop = eventLoop;
        this.orders = orders;
        this.reports = reports;
        this.store = store;
        this.encoder = new ParsedRead.Encoder(commands, bySlot, Mail.READ);
    }

    EventLoop eventLoop() {
        return eventLoop;
    }

    /**
     * Returns whether this loop is processing orders, so that the store can wait for it without deadlock. Thread-safe.
     */
    boolean isWorking() {
        return !waiting && !eventLoop.isShuttingDown();
    }

    // ------------------------------------------------------------------ orders

    void readOrders() {
        orders.beginBatch();
        while (orders.next()) {
            readOrder();
        }
    }

    private void readOrder() {
        int kind = orders.kind();
        int slot = orders.subject();
        LoopSocket socket = slot < sockets.length ? sockets[slot] : null;
        if (kind == Mail.MESSAGE) {
            message = orders.detach(byte[].class);
        } else if (kind == Mail.ADOPT) {
            adopt(slot, orders.detach(LoopSocket.class));
        } else if (socket != null) {
            try {
                execute(kind, socket);
            } catch (RuntimeException | OutOfMemoryError failure) {
                socket.fail(failure);
            }
        } else if (kind == Mail.WRITE_PIECE) {
            orders.detach(ByteBuf.class).release(); // the socket has already closed
        }
    }

    private void adopt(int slot, LoopSocket socket) {
        if (slot >= sockets.length) {
            sockets = Arrays.copyOf(sockets, slot * 2);
        }
        sockets[slot] = socket;
        socket.adopt();
    }

    private void execute(int kind, LoopSocket socket) {
        switch (kind) {
            case Mail.WRITE -> socket.write(orders.array(), orders.offset(), orders.length());
            case Mail.WRITE_PIECE -> socket.write(orders.detach(ByteBuf.class));
            case Mail.WRITE_MESSAGE -> socket.write(message, 0, message.length);
            case Mail.WRITE_PUSH -> socket.writePush(message);
            case Mail.FLUSH -> socket.flush();
            case Mail.AWAIT_WRITABLE -> socket.awaitWritable();
            case Mail.START_READING -> socket.setReading(true);
            case Mail.STOP_READING -> socket.setReading(false);
            case Mail.CLOSE_AFTER_WRITES -> socket.closeAfterWrites();
            case Mail.HALF_CLOSE_AFTER_WRITES -> socket.halfCloseAfterWrites();
            case Mail.HANG_UP -> socket.hangUp();
            case Mail.RELEASE -> socket.release();
            default -> throw new IllegalStateException("unknown order kind: " + kind);
        }
    }

    // ------------------------------------------------------------------ reports

    /**
     * Returns whether the slot still belongs to the socket. A late event must not be attributed to the slot's next
     * socket.
     */
    boolean holds(int slot, LoopSocket socket) {
        return sockets[slot] == socket;
    }

    void report(int kind, int slot) {
        reports.add(kind, slot);
        publishSoon();
    }

    void reportFailure(int slot, Throwable cause) {
        reports.attach(Mail.FAILED, slot, cause);
        publishSoon();
    }

    /** Frees the slot and sends the socket's final report. */
    void forget(int kind, int slot) {
        sockets[slot] = null;
        report(kind, slot);
    }

    void reportRead(int slot, ByteBuf bytes) {
        while (bytes.isReadable()) {
            encoder.encode(bytes, slot, reports);
            if (reports.position() - published >= BATCH_BYTES) {
                publish();
            }
        }
        publishSoon();
    }

    private void publishSoon() {
        if (!publishScheduled) {
            publishScheduled = true;
            eventLoop.execute(endIteration);
        }
    }

    private void endIteration() {
        publishScheduled = false;
        publish();
    }

    private void publish() {
        published = reports.position();
        if (reports.publish(published)) {
            store.ring();
        }
        if (reports.backlogBytes() > BACKLOG_BYTES_MAX) {
            awaitStore();
        }
    }

    /**
     * Blocks this loop deliberately, as backpressure: requests stay in the kernel while the store is busy, just as
     * without I/O loops.
     */
    private void awaitStore() {
        waiting = true;
        while (reports.backlogBytes() > BACKLOG_BYTES_MAX && !eventLoop.isShuttingDown()) {
            LockSupport.parkNanos(BACKLOG_PAUSE_NANOS);
        }
        waiting = false;
    }
}
