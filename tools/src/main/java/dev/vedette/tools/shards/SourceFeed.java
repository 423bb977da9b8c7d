package dev.vedette.tools.shards;

import dev.vedette.client.BlockingConnection;
import dev.vedette.commands.Args;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.backup.SnapshotDownload;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.wire.rdb.ReplicaProfile;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Replicates one source shard into the target: its snapshot, then its stream. Like a replica, it reconnects and attempts a
 * partial resync. {@link #run} takes a thread until the feed fails or is closed; the other methods are for the supervising thread.
 */
final class SourceFeed implements AutoCloseable {

    private static final long RECONNECT_MILLIS = 200;
    private static final int FULL_SYNCS_MAX = 5;

    /** A failure of the link to the source, as opposed to one of the target or the spool file. */
    private static final class LinkLost extends Exception {
        private static final long serialVersionUID = 1L;

        LinkLost(Exception cause) {
            super(cause.getMessage(), cause);
        }
    }

    private record Link(NodeAddress master, RawConnection connection) {}

    final SourceShard shard;
    final AtomicLong keysCopied = new AtomicLong();

    /** The number of commands from the stream that have changed the target. */
    final AtomicLong writes = new AtomicLong();

    /** How often the feed has started to follow a stream. */
    final AtomicInteger links = new AtomicInteger();

    /** The number of keys in the snapshot, or -1 until it has been received. */
    volatile long keysTotal = -1;

    /** The source's replication offset up to which the target has acknowledged all writes, or -1 until a snapshot is loaded. */
    volatile long appliedOffset = -1;

    private final TransferTarget target;
    private final Path spool;
    private final PrintWriter out;
    private volatile String replicationId = "";
    private volatile boolean closed;

    /** Null until the handshake and any snapshot transfer have finished. */
    private volatile @Nullable Link link;

    private int fullSyncs;

    SourceFeed(SourceShard shard, TransferTarget target, Path spool, PrintWriter out) {
        this.shard = shard;
        this.target = target;
        this.spool = spool;
        this.out = out;
    }

    void run() throws ToolException, IOException {
        try (ClusterWriter writer = target.writer();
                BlockingConnection commands = target.connect()) {
            StreamRouter router = new StreamRouter(shard.master(), shard.slots, writer, new ServerKeyFinder(commands));
            Patience outage = null;
            while (!closed) {
                try {
                    replicate(shard.master(), writer, router);
                } catch (LinkLost lost) {
                    String cause = String.valueOf(lost.getMessage());
                    if (outage == null || link != null) {
                        outage = shard.nodes.patience();
                        report("No replication link: " + cause + ". Waiting for a master.");
                    }
                    link = null;
                    if (outage.isExhausted() || cause.matches(".*(NOPERM|authentication|unknown command).*")) {
                        throw ToolException.failed("cannot replicate from " + shard.master() + ": " + cause);
                    }
                    shard.nodes.pause(RECONNECT_MILLIS);
                }
            }
        }
    }

    private void replicate(NodeAddress master, ClusterWriter writer, StreamRouter router)
            throws LinkLost, ToolException, IOException {
        try (RawConnection connection = fromSource(() -> shard.nodes.openForSync(master))) {
            if (appliedOffset < 0) {
                Files.deleteIfExists(spool);
                SnapshotDownload snapshot = fromSource(() -> SnapshotDownload.to(spool, connection, true));
                link = new Link(master, connection);
                load(master, snapshot, writer);
                follow(connection, snapshot.rest(), writer, router);
            } else if (resume(master, connection)) {
                link = new Link(master, connection);
                report("Continuing from " + master + " with a partial resync.");
                follow(connection, Buffer.buffer(), writer, router);
            } else {
                appliedOffset = -1;
                report("Continuing from " + master + " with a full sync.");
            }
        }
    }

    private static <T> T fromSource(Background.Task<T> request) throws LinkLost, IOException {
        try {
            return request.run();
        } catch (ToolException failure) {
            throw new LinkLost(failure);
        }
    }

    /** Returns false if the master demands a full sync. */
    private boolean resume(NodeAddress master, RawConnection connection) throws LinkLost {
        try {
            connection.call("REPLCONF", "capa", "eof", "capa", "psync2", "capa", ReplicaProfile.CAPABILITY);
            connection.call("REPLCONF", "version", ReplicaProfile.VALKEY_VERSION);
            Frame reply = connection.call("PSYNC", replicationId, Long.toString(appliedOffset + 1));
            if (reply.isError()) {
                throw NodeConnections.refusal(master, "PSYNC", reply.text());
            }
            String[] words = reply.text().split(" ", -1);
            boolean continues = words[0].equals("CONTINUE");
            if (continues && words.length > 1) {
                replicationId = words[1];
            }
            return continues;
        } catch (IOException | ToolException failure) {
            throw new LinkLost(failure);
        }
    }

    private void load(NodeAddress master, SnapshotDownload snapshot, ClusterWriter writer)
            throws ToolException, IOException {
        if (snapshot.offset() < 0) {
            throw ToolException.failed(master + " does not allow PSYNC");
        }
        if (++fullSyncs > FULL_SYNCS_MAX) {
            throw ToolException.failed(
                    master + " needed more than " + FULL_SYNCS_MAX
                            + " full syncs. If its log mentions an output buffer limit, raise 'client-output-buffer-limit replica'.");
        }
        target.convert(spool);
        keysCopied.set(0);
        keysTotal = SnapshotLoad.count(spool, master.toString(), shard.slots);
        if (fullSyncs > 1) {
            writes.incrementAndGet();
            target.clear(shard.slots, keysTotal == 0, writer);
        }
        SnapshotLoad.copy(spool, shard.slots, writer, keysCopied::incrementAndGet);
        Files.delete(spool);
        replicationId = snapshot.replicationId();
        appliedOffset = snapshot.offset();
    }

    private void follow(RawConnection connection, Buffer first, ClusterWriter writer, StreamRouter router)
            throws LinkLost, ToolException {
        links.incrementAndGet();
        CommandDecoder decoder = new CommandDecoder(Long.MAX_VALUE);
        long offset = appliedOffset;
        try {
            for (Buffer chunk = first; !closed; chunk = Buffer.buffer(connection.read())) {
                decoder.feed(chunk);
                for (byte[][] command = decoder.next(); command != null; command = decoder.next()) {
                    writes.addAndGet(router.route(command) ? 1 : 0);
                    offset += Args.of(command).encodedLength();
                }
                writer.flush();
                appliedOffset = offset;
            }
        } catch (RespFormatException invalid) {
            throw ToolException.failed(
                    connection.address() + " sent an invalid replication stream: " + invalid.getMessage());
        } catch (IOException failure) {
            throw new LinkLost(failure);
        }
    }

    private void report(String line) {
        if (!closed) {
            out.println(line);
            out.flush();
        }
    }

    boolean hasReached(SourceShard.Position goal) {
        return replicationId.equals(goal.replicationId()) && appliedOffset >= goal.offset();
    }

    /** Leaves a replaced master, or reports progress. That keeps the link open, and makes a diskless source start its stream. */
    void supervise() {
        Link current = link;
        if (current != null && current.master.equals(shard.master())) {
            try {
                current.connection.send(List.of("REPLCONF", "ACK", Long.toString(Math.max(0, appliedOffset))));
            } catch (IOException lost) {
                // The feed's next read fails too, and it reconnects.
            }
        } else if (current != null) {
            current.connection.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        Link current = link;
        if (current != null) {
            current.connection.close();
        }
    }
}
