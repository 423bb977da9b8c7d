package dev.vedette.replication.replica;

import dev.vedette.replication.node.NodeServices;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.resp.LineReader;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;

/**
 * A connection to the target of a planned failover. It runs the handshake up to PSYNC while this node is still the master, and
 * changes nothing on either node. After any failure it closes, and the {@link MasterLink} connects and reports errors as usual.
 */
final class PreparedLink implements MasterSocket.Listener {

    final MasterSocket socket;
    final Handshake handshake;
    private final ReplicationConfig config;
    private final LineReader lines = new LineReader();
    private final Promise<Void> settled = Promise.promise();
    private boolean ready;

    PreparedLink(NodeServices node, ReplicationConfig config) {
        this.config = config;
        socket = new MasterSocket(node.vertx());
        handshake = new Handshake(config, false, node.log());
    }

    /** Returns a future that succeeds when the link is ready or closed. */
    Future<Void> connect(String host, int port) {
        socket.connect(config, host, port, this);
        return settled.future();
    }

    /** Returns true if the connection is open and PSYNC is the next command. */
    boolean isReady() {
        return ready;
    }

    void close() {
        ready = false;
        socket.close();
        settled.tryComplete();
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
                close();
                return;
            }
        }
    }

    /** Returns false if the handshake has failed. */
    private boolean step(String line) {
        switch (handshake.line(line)) {
            case Handshake.Step.Wait _ -> {}
            case Handshake.Step.Send(Buffer bytes) -> socket.send(bytes);
            case Handshake.Step.AskPosition _ -> {
                ready = true;
                settled.tryComplete();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    @Override
    public void notConnected(String reason) {
        close();
    }

    @Override
    public void broken(String reason) {
        close();
    }
}
