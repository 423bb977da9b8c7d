package dev.vedette.launcher.backup;

import dev.vedette.bus.local.ReplicaProfile;
import dev.vedette.replication.replica.TransferDecoder;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;

/** Receives a point-in-time snapshot from a server through the replication protocol, without the stream that follows it. */
final class SnapshotDownload implements TransferDecoder.Sink {

    private final List<Buffer> decoded = new ArrayList<>();

    private SnapshotDownload() {}

    /**
     * Writes the snapshot to the file.
     *
     * @throws ToolException if the server or the connection fails
     * @throws IOException if the file cannot be written
     */
    static void run(ServerConnection server, FileChannel file) throws IOException, ToolException {
        SnapshotDownload sink = new SnapshotDownload();
        TransferDecoder decoder = new TransferDecoder();
        for (Buffer chunk = request(server); ; chunk = read(server, decoder)) {
            decoder.feed(chunk, sink);
            String error = decoder.error();
            if (error != null) {
                throw ToolException.failed(
                        server.address() + " sent no snapshot: " + error.replaceFirst("^MASTER aborted.*?: ", ""));
            }
            for (Buffer bytes : sink.decoded) {
                DurableFiles.write(file, ByteBuffer.wrap(bytes.getBytes()));
            }
            sink.decoded.clear();
            if (decoder.complete()) {
                return;
            }
        }
    }

    /** Requests a full sync and returns the first bytes of the transfer. */
    private static Buffer request(ServerConnection server) throws ToolException {
        try {
            // All settings are optional. Without the first, the server saves to its own disk before it sends.
            if (server.call("REPLCONF", "capa", "eof") instanceof Reply.Error error
                    && error.value().startsWith("NOAUTH")) {
                throw ToolException.failed(server.address()
                        + " requires authentication; use --password-file, --password or REDISCLI_AUTH");
            }
            server.call("REPLCONF", "rdb-only", "1");
            server.call("REPLCONF", "capa", ReplicaProfile.CAPABILITY);
            server.call("REPLCONF", "version", ReplicaProfile.VALKEY_VERSION);
            if (!(server.call("PSYNC", "?", "-1") instanceof Reply.Error error)) {
                return server.read();
            }
            // Users that were set up for redis-cli --rdb may run only SYNC.
            if (!error.value().startsWith("NOPERM") && !error.value().startsWith("ERR unknown command")) {
                throw ToolException.failed(server.address() + " sent no snapshot: " + error.value());
            }
            server.send("SYNC");
            return server.read();
        } catch (IOException failure) {
            throw ToolException.failed(server.address() + " sent no snapshot: " + failure.getMessage()
                    + " (check the port and the TLS options)");
        }
    }

    private static Buffer read(ServerConnection server, TransferDecoder decoder) throws ToolException {
        try {
            return server.read();
        } catch (IOException failure) {
            throw ToolException.failed(
                    "the transfer from " + server.address() + " failed after " + decoder.readBytes() + " bytes",
                    failure);
        }
    }

    @Override
    public void begin(long sizeBytes) {}

    @Override
    public void data(Buffer bytes) {
        decoded.add(bytes);
    }
}
