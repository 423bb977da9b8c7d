package dev.vedette.replication.primary;

import static dev.vedette.replication.node.ServerServices.reason;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.replication.node.ServerServices;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import java.util.function.Consumer;

/** Sends a finished RDB file to one replica, preceded by its length. Disconnects the replica on failure. */
final class FileTransfer {

    private static final int READ_BYTES = 256 * 1024;

    private final ServerServices node;
    private final Replicas replicas;
    private final ServedReplica replica;
    private final Consumer<ServedReplica> sent;

    /** @param sent called when the whole file has been written to the socket */
    FileTransfer(ServerServices node, Replicas replicas, ServedReplica replica, Consumer<ServedReplica> sent) {
        this.node = node;
        this.replicas = replicas;
        this.replica = replica;
        this.sent = sent;
    }

    void begin(String path) {
        node.vertx()
                .fileSystem()
                .open(path, new OpenOptions().setRead(true).setWrite(false).setCreate(false))
                .onComplete(opened -> {
                    if (opened.failed()) {
                        fail("SYNC failed. Can't open/stat DB after BGSAVE: " + reason(opened.cause()));
                        return;
                    }
                    AsyncFile file = opened.result();
                    file.size().onComplete(size -> {
                        if (size.failed()) {
                            file.close();
                            fail("SYNC failed. Can't open/stat DB after BGSAVE: " + reason(size.cause()));
                            return;
                        }
                        replicas.send(replica, "$" + size.result() + "\r\n");
                        send(file, 0, size.result());
                    });
                });
    }

    private void fail(String line) {
        node.log().log(WARNING, line);
        replicas.close(replica);
    }

    /**
     * Sends the file from offset {@code from}. For backpressure, each read waits until the previous chunk is written.
     */
    private void send(AsyncFile file, long from, long size) {
        if (replica.isGone() || from == size) {
            file.close();
            if (!replica.isGone()) {
                sent.accept(replica);
            }
            return;
        }
        int length = (int) Math.min(READ_BYTES, size - from);
        file.read(Buffer.buffer(length), 0, from, length).onComplete(read -> {
            if (read.failed() || read.result().length() == 0) {
                file.close();
                fail("Read error sending DB to replica: " + (read.failed() ? reason(read.cause()) : "premature EOF"));
                return;
            }
            int count = read.result().length();
            replicas.send(replica, read.result()).onComplete(taken -> send(file, from + count, size));
        });
    }
}
