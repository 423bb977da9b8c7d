package dev.vedette.store.connection;

import dev.vedette.store.state.memory.ClientMemory;
import dev.vedette.store.state.session.Session;

/**
 * Bounds one client's unsent replies and waiting requests. Too many replies pause its commands, and too many requests then
 * stop the reading of its socket.
 *
 * <p>A client that sends its whole pipeline before it reads would wait forever in that state. So both allowances grow
 * while the client reads nothing, and the connection fails when no memory is left for that. Thread: the store's event loop.
 */
final class Backpressure {

    /** The allowance for unsent replies, unless the client's share of the memory is smaller. Requests get half as much. */
    private static final long REPLY_BYTES_MAX = 64L << 20;
    /** Buffers up to this size never cause backpressure. */
    private static final int ALWAYS_ALLOWED_BYTES = 128 * 1024;
    /** A smaller increase would only postpone the error. */
    private static final int INCREASE_BYTES_MIN = 1 << 20;

    static final long PROBE_MILLIS = 1000;
    /** The probes without progress after which the connection fails. A client may merely be slow or paused. */
    static final int STALLED_PROBES_MAX = 10;

    private final Clients clients;
    private final ClientMemory memory;
    private final ClientConnection connection;
    private final Session client;
    private final ClientOutput output;

    private boolean commandsPaused;
    private boolean readingStopped;
    private long requestBytes;
    /** The increase of both allowances, until the client reads again. */
    private long extraBytes;

    private boolean probing;

    Backpressure(Clients clients, ClientConnection connection, Session client, ClientOutput output) {
        this.clients = clients;
        this.memory = clients.memory.clients;
        this.connection = connection;
        this.client = client;
        this.output = output;
    }

    boolean pausesCommands() {
        return commandsPaused;
    }

    boolean isReading() {
        return !readingStopped;
    }

    // ------------------------------------------------------------------ replies

    /** Called after output was added, with an upper bound on the unsent bytes. */
    void repliesGrew(long unsentBytes) {
        if (unsentBytes <= ALWAYS_ALLOWED_BYTES) {
            extraBytes = 0;
        } else if (!commandsPaused && unsentBytes > baseBytes() + extraBytes) {
            commandsPaused = true;
            output.path().awaitWritable();
            watchForStall();
        }
    }

    /** Called when output may have been sent. */
    void repliesShrank() {
        if (commandsPaused && output.pendingBytes() < (baseBytes() + extraBytes) / 2) {
            extraBytes = 0;
            resumeCommands();
        }
    }

    private void resumeCommands() {
        commandsPaused = false;
        connection.runPending();
    }

    private long baseBytes() {
        return memory.unreadBytesMax(client, REPLY_BYTES_MAX);
    }

    // ------------------------------------------------------------------ requests

    /** Called when the size of the waiting requests has changed. */
    void requestsWait(long bytes) {
        requestBytes = bytes;
        updateReading();
    }

    /** Stops or resumes reading. Also call it when the client starts to close. */
    void updateReading() {
        // A blocked or paused client is read so that its FIN is seen, and a closing one so that it can finish sending.
        boolean stop = requestBytes > ALWAYS_ALLOWED_BYTES
                && !clients.dispatcher.withdrawsOnClose(client)
                && !client.isClosing()
                && requestBytes > requestBytesMax() / (readingStopped ? 2 : 1);
        if (stop != readingStopped) {
            readingStopped = stop;
            output.path().setReading(!stop);
            watchForStall();
        }
    }

    private long requestBytesMax() {
        return Math.min(baseBytes() / 2, memory.configuredRequestBytes()) + extraBytes;
    }

    // ------------------------------------------------------------------ stalls

    private boolean mayBeDeadlocked() {
        return commandsPaused && readingStopped && connection.receivesInput();
    }

    private void watchForStall() {
        if (!probing && mayBeDeadlocked()) {
            probeLater(0);
        }
    }

    private void probeLater(int stalledProbes) {
        probing = true;
        long unsentBytes = output.pendingBytes();
        clients.instance.clock.after(PROBE_MILLIS, () -> probe(unsentBytes, stalledProbes));
    }

    private void probe(long earlierUnsentBytes, int stalledProbes) {
        probing = false;
        if (!mayBeDeadlocked()) {
            return;
        }
        long unsentBytes = output.pendingBytes();
        // Replies that wait for a disk or for a running command are not the client's fault.
        if (unsentBytes < earlierUnsentBytes
                || output.path().unsentBytes() == 0
                || client.isBlocked()
                || connection.isRunning()) {
            probeLater(0);
            return;
        }
        // Either buffer may be the cheaper way out, so both grow, and together they leave a third of the spare memory.
        long increase = Math.min(unsentBytes + requestBytes + REPLY_BYTES_MAX / 4, memory.spareBytes() / 3);
        if (increase >= INCREASE_BYTES_MIN) {
            extraBytes += increase;
            readingStopped = false;
            output.path().setReading(true);
            resumeCommands();
        } else if (stalledProbes + 1 < STALLED_PROBES_MAX) {
            probeLater(stalledProbes + 1);
        } else {
            connection.failPipeline((unsentBytes >> 20) + " MB of unread replies and " + (requestBytes >> 20)
                    + " MB of waiting requests exceed " + memory.describeSpareLimit());
        }
    }
}
