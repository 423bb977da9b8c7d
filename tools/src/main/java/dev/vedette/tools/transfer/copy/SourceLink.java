package dev.vedette.tools.transfer.copy;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.ReplicaProfile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Receives the stream that follows one snapshot, and appends it to a spool. Like a replica, it reconnects and attempts a
 * partial resync. {@link #run} takes a thread; the other methods are thread-safe.
 */
final class SourceLink {

    private static final Duration ACK_INTERVAL = Duration.ofMillis(200);
    private static final Duration AWAITED_ACK_INTERVAL = Duration.ofMillis(20);

    /** A connection to a master, and the position at which its stream started. */
    record Session(Endpoint master, RawConnection connection, History start, long openedNanos) {}

    private final CopyContext context;
    private final SlotSet slots;
    private final StreamSpool spool;
    private volatile Session session;
    private long receivedOffset;

    SourceLink(CopyContext context, SlotSet slots, Session first, StreamSpool spool) {
        this.context = context;
        this.slots = slots;
        this.spool = spool;
        session = first;
        receivedOffset = first.start().offset();
    }

    /** Returns the latest session. It changes before any of its bytes reach the spool. */
    Session session() {
        return session;
    }

    /** Returns when the stream cannot continue without a full sync, with the reason. */
    String run(byte[] firstBytes) throws ToolException {
        store(firstBytes);
        while (true) {
            String cause;
            try (RawConnection connection = session.connection()) {
                receive(connection);
                cause = "the master has changed or is unresponsive";
            } catch (IOException lost) {
                cause = String.valueOf(lost.getMessage());
            }
            context.source().nodes().pause(Retries.PAUSE_MILLIS);
            context.report("No replication link to " + session.master() + ": " + cause + ". Waiting for a master.");
            if (!reconnect()) {
                return "the source cannot continue its stream with a partial resync";
            }
            context.report("Continuing from " + session.master() + " with a partial resync.");
        }
    }

    /** Returns if the master has been replaced, or has sent nothing for the timeout although it has more. */
    private void receive(RawConnection connection) throws IOException, ToolException {
        Patience silence = context.source().nodes().patience();
        while (!silence.isExhausted()) {
            MasterWatch.View view = context.sourceMasters().view();
            MasterWatch.Master owner = view.observedNanos() - session.openedNanos() > 0 ? view.ownerOf(slots) : null;
            if (owner != null
                    && (!owner.address().equals(session.master())
                            || !owner.replicationId().equals(session.start().replicationId()))) {
                return;
            }
            // Offset 0 keeps the link open, and never counts for WAIT.
            boolean awaited = awaitsAllReplicas(
                    Objects.requireNonNullElse(owner, view.masters().getFirst()).info());
            connection.send(List.of("REPLCONF", "ACK", Long.toString(awaited ? receivedOffset : 0)));
            long before = receivedOffset;
            Duration interval = awaited ? AWAITED_ACK_INTERVAL : ACK_INTERVAL;
            long nextAckNanos = System.nanoTime() + interval.toNanos();
            while (System.nanoTime() - nextAckNanos < 0 && connection.awaitInput(interval)) {
                store(connection.read());
            }
            if (receivedOffset > before
                    || owner == null
                    || History.of(owner.info()).offset() <= receivedOffset) {
                silence = context.source().nodes().patience();
            }
        }
    }

    /** Returns whether a replica that acknowledges nothing would block this master's shutdown or its slot moves. */
    static boolean awaitsAllReplicas(InfoFields master) {
        boolean redis = master.text("vedette_version").isEmpty()
                && master.text("valkey_version").isEmpty();
        return !master.text("shutdown_in_milliseconds").isEmpty()
                || (!redis && master.number("cluster_enabled", 0) == 1);
    }

    private void store(byte[] bytes) throws ToolException {
        try {
            spool.append(bytes);
            receivedOffset += bytes.length;
        } catch (IOException failure) {
            throw ToolException.failed("cannot write the source's stream to --spool-dir", failure);
        }
    }

    private boolean reconnect() throws ToolException {
        Retries retries = new Retries(context.source(), context.out());
        while (true) {
            MasterWatch.View view = context.sourceMasters().refresh();
            MasterWatch.Master owner = view.ownerOf(slots);
            if (owner == null) {
                return false;
            }
            String failure = String.valueOf(view.unsettled());
            try {
                if (!view.outage()) {
                    return resume(owner.address());
                }
            } catch (IOException | ToolException refused) {
                failure = "cannot replicate from " + owner.address() + ": " + refused.getMessage();
            }
            retries.failed(failure);
        }
    }

    /** Returns false if the master demands a full sync. */
    private boolean resume(Endpoint master) throws IOException, ToolException {
        RawConnection connection = context.source().nodes().openForSync(master);
        boolean continues = false;
        try {
            String runId = masterInfo(connection).text("run_id");
            String id = session.start().replicationId();
            connection.call("REPLCONF", "capa", "eof", "capa", "psync2", "capa", ReplicaProfile.CAPABILITY);
            connection.call("REPLCONF", "version", ReplicaProfile.VALKEY_VERSION);
            connection.call("REPLCONF", ReplicaProfile.READER_OPTION, "1");
            Frame reply = connection.call("PSYNC", id, Long.toString(receivedOffset + 1));
            if (reply.isError()) {
                throw ServerConnections.refusal(master, "PSYNC", reply.text());
            }
            String[] fields = reply.text().split(" ", -1);
            continues = fields[0].equals("CONTINUE");
            if (continues) {
                History start = new History(runId, fields.length > 1 ? fields[1] : id, receivedOffset, true);
                session = new Session(master, connection, start, System.nanoTime());
            }
            return continues;
        } finally {
            if (!continues) {
                connection.close();
            }
        }
    }

    /** Returns the INFO of the very process that a PSYNC on this connection reaches. Throws unless it is serving. */
    static InfoFields masterInfo(RawConnection connection) throws ToolException {
        try {
            InfoFields info = InfoFields.parse(connection.call("INFO").text());
            if (!MasterWatch.isServing(info)) {
                throw ToolException.failed(
                        connection.address() + " is busy, is loading its data or is a disconnected replica");
            }
            return info;
        } catch (IOException failure) {
            throw ToolException.failed(connection.address() + ": " + failure.getMessage());
        }
    }
}
