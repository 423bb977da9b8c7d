package dev.vedette.replication.replica;

import dev.vedette.bus.local.ToStore.FailoverPrepared;
import dev.vedette.net.HostPort;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.resp.LineReader;
import io.vertx.core.buffer.Buffer;

/**
 * A connection to a target of a planned failover, opened while this node is still the master. It runs the handshake, and then sends
 * PSYNC FAILOVER with an invalid replication ID. That changes nothing, and only a replica that permits the command objects to the ID or,
 * in quorum mode, to the option.
 */
final class PreparedLink implements MasterSocket.Listener {

    /** A replica can announce any number as its port. */
    private static final int PORT_MAX = 65535;

    private static final long PROBE_INTERVAL_MILLIS = 250;

    final MasterSocket socket;
    final Handshake handshake;
    private final ServerServices node;
    private final HostPort target;
    private final Runnable reopen;
    private final LineReader lines = new LineReader();
    private boolean probing;
    private boolean ready;

    /** @param reopen replaces this link if it closes after the proof, as by an idle timeout or CLIENT KILL */
    PreparedLink(ServerServices node, ReplicationConfig config, HostPort target, Runnable reopen) {
        this.node = node;
        this.target = target;
        this.reopen = reopen;
        socket = new MasterSocket(node.vertx());
        handshake = new Handshake(config, false, node.log());
        if (target.port() < 1 || target.port() > PORT_MAX) {
            notConnected("invalid port");
        } else {
            socket.connect(config, target.host(), target.port(), this);
        }
    }

    /** Returns true if the connection is open and PSYNC is the next command. */
    boolean isReady() {
        return ready;
    }

    @Override
    public void connected() {
        socket.send(handshake.begin());
    }

    @Override
    public void read(Buffer bytes) {
        for (int at = 0; at < bytes.length(); at = lines.consumed()) {
            String line = lines.next(bytes, at);
            if (lines.overflown() || line != null && !step(line)) {
                notConnected(line == null ? "the reply is too long" : line);
                return;
            }
        }
    }

    /** Returns false if the target has refused. */
    private boolean step(String line) {
        handshake.repliedAt(node.nowMillis());
        if (probing && (line.contains("replid must match") || line.contains("role comes from the map"))) {
            ready = !line.endsWith(FailoverPrepared.LOADING_INDEXES);
            node.store().tell(new FailoverPrepared(target, ready ? null : FailoverPrepared.LOADING_INDEXES));
            if (!ready) {
                node.vertx().setTimer(PROBE_INTERVAL_MILLIS, _ -> probe());
            }
            return true;
        }
        switch (handshake.line(line)) {
            case Handshake.Step.Wait _ -> {}
            case Handshake.Step.Send(Buffer bytes) -> socket.send(bytes);
            case Handshake.Step.AskPosition _ -> probe();
            default -> {
                return false;
            }
        }
        return true;
    }

    private void probe() {
        probing = true;
        socket.send(Handshake.command("PSYNC", "probe", "0", "FAILOVER"));
    }

    @Override
    public void notConnected(String reason) {
        ready = false;
        socket.close();
        node.store().tell(new FailoverPrepared(target, reason));
    }

    @Override
    public void broken(String reason) {
        if (ready) {
            socket.close();
            reopen.run();
        } else {
            notConnected(reason);
        }
    }
}
