package dev.vedette.sentinel.serve;

import dev.vedette.bus.local.ReplicaSocket;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;

/** Sends a client's replies to its socket, and disconnects a client that stops reading them. */
final class SocketOutlet implements Client.Outlet {

    private final NetSocket socket;
    private final Logger log;
    private long unsentBytes;
    private boolean aborted;

    SocketOutlet(NetSocket socket, Logger log) {
        this.socket = socket;
        this.log = log;
    }

    /** Closes a socket without waiting for unsent data. */
    static void abort(NetSocket socket) {
        ReplicaSocket.hangUp(socket);
    }

    @Override
    public void write(Buffer bytes, long maxUnsentBytes) {
        if (aborted) {
            return;
        }
        if (unsentBytes > maxUnsentBytes) {
            aborted = true;
            log.log(
                    Logger.Level.WARNING,
                    "Client addr=" + address() + " closed for exceeding the output buffer limits.");
            ReplicaSocket.reset(socket);
            return;
        }
        int length = bytes.length();
        unsentBytes += length;
        socket.write(bytes).onComplete(sent -> unsentBytes -= length);
    }

    @Override
    public void close() {
        socket.close();
    }

    @Override
    public String address() {
        return Client.text(socket.remoteAddress());
    }

    @Override
    public String localAddress() {
        return Client.text(socket.localAddress());
    }
}
