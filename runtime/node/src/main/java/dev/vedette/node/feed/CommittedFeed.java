package dev.vedette.node.feed;

import dev.vedette.info.InfoFields;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.TimeMark;
import dev.vedette.wire.rdb.ReplicaProfile;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.resp.TransferDecoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One PSYNC of a reader that gets only committed changes. The master sends a time mark at least every second. */
public final class CommittedFeed implements AutoCloseable {
    private static final Duration ACK_INTERVAL = Duration.ofMillis(500);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(10);

    /** A snapshot may wait for another, and pause during a long script. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(60);

    /** The AOF needs this much, or else the size of a snapshot for its next rewrite. */
    private static final long FREE_BYTES_MIN = 64 << 20;

    private static final long SPACE_CHECK_BYTES = 8 << 20;

    /** The snapshot that a full sync brings. */
    public enum Form {
        /** An RDB file, and no stream. */
        RDB_ONLY("rdb", "rdb-only", "1"),
        /** An empty RDB file, and the stream. */
        STREAM_ONLY("rdb", "rdb-filter-only", ""),
        /** RESP commands, and the stream. */
        COMMANDS("commands", "rdb-only", "0");

        private final String encoding;
        private final String option;
        private final String value;

        Form(String encoding, String option, String value) {
            this.encoding = encoding;
            this.option = option;
            this.value = value;
        }
    }

    private final RawConnection connection;
    private final CommandDecoder decoder = new CommandDecoder(Long.MAX_VALUE);
    private String replid = "";
    private boolean fullSync;
    private long receivedOffset;
    private long offset;
    private long acknowledgedNanos = System.nanoTime();

    private CommittedFeed(RawConnection connection) {
        this.connection = connection;
    }

    /** Requests the stream after this position, or a full sync for an empty ID. The feed owns the connection, also after a failure. */
    public static CommittedFeed open(RawConnection connection, Form form, String replid, long offset)
            throws IOException {
        CommittedFeed feed = new CommittedFeed(connection);
        try {
            feed.request(form, replid, offset);
            return feed;
        } catch (IOException failure) {
            connection.close();
            throw failure;
        }
    }

    private void request(Form form, String knownReplid, long knownOffset) throws IOException {
        call(
                "REPLCONF",
                "capa",
                "eof",
                "capa",
                "psync2",
                form.option,
                form.value,
                ReplicaProfile.COMMITTED_OPTION,
                form.encoding);
        connection.setTimeout(SNAPSHOT_TIMEOUT);
        String[] reply = (knownReplid.isEmpty()
                        ? call("PSYNC", "?", "-1")
                        : call("PSYNC", knownReplid, Long.toString(knownOffset + 1)))
                .split(" ", -1);
        fullSync = !reply[0].equals("CONTINUE");
        offset = fullSync && reply.length > 2 ? InfoFields.whole(reply[2], -1) : knownOffset;
        if (reply.length < (fullSync ? 3 : 2) || offset < 0) {
            throw new IOException(connection.address() + " has sent an invalid reply to PSYNC");
        }
        replid = reply[1];
        receivedOffset = offset;
    }

    private String call(String... command) throws IOException {
        Frame reply = connection.call(command);
        if (reply.isError()) {
            throw new IOException(connection.address() + " replies " + reply.text());
        }
        return reply.text();
    }

    /** Returns whether {@link #download} must come first. The snapshot may have uncommitted changes until a command follows it. */
    public boolean isFullSync() {
        return fullSync;
    }

    public String replid() {
        return replid;
    }

    /** Returns the position after the last command, or else that of the start. */
    public long offset() {
        return offset;
    }

    /**
     * Receives the snapshot of a full sync.
     *
     * @param disk a directory on the disk that takes the output, which must not fill up; null if the output is discarded
     */
    public void download(OutputStream out, @Nullable Path disk) throws IOException {
        TransferDecoder transfer = new TransferDecoder();
        List<Buffer> pieces = new ArrayList<>();
        TransferDecoder.Sink sink = new TransferDecoder.Sink() {
            @Override
            public void begin(long sizeBytes) {}

            @Override
            public void data(Buffer bytes) {
                pieces.add(bytes);
            }
        };
        for (long checkAt = 0; !transfer.complete(); pieces.clear()) {
            Buffer chunk = Buffer.buffer(connection.read());
            int end = transfer.feed(chunk, sink);
            if (transfer.error() != null) {
                throw new IOException(connection.address() + " has sent no snapshot: " + transfer.error());
            } else if (disk != null && transfer.readBytes() >= checkAt) {
                checkAt += SPACE_CHECK_BYTES;
                if (disk.toFile().getUsableSpace() < Math.max(FREE_BYTES_MIN, transfer.readBytes())) {
                    throw new IOException("too little disk space in " + disk + " for a snapshot");
                }
            }
            for (Buffer piece : pieces) {
                out.write(piece.getBytes());
            }
            receive(chunk.slice(end, chunk.length()));
        }
    }

    private void receive(Buffer bytes) {
        receivedOffset += bytes.length();
        decoder.feed(bytes);
    }

    /** Returns the next command if it has arrived, or else null. */
    public byte @Nullable [][] poll() throws IOException {
        try {
            byte[][] command = decoder.next();
            offset = command == null ? offset : receivedOffset - decoder.unreadBytes();
            return command;
        } catch (RespFormatException invalid) {
            throw new IOException(
                    connection.address() + " has sent an invalid stream: " + invalid.getMessage(), invalid);
        }
    }

    /** Waits for the next command. */
    public byte[][] take() throws IOException {
        long heardNanos = System.nanoTime();
        byte[][] command = poll();
        for (; command == null; command = poll()) {
            keepAlive();
            if (connection.awaitInput(ACK_INTERVAL.dividedBy(2))) {
                receive(Buffer.buffer(connection.read()));
                heardNanos = System.nanoTime();
            } else if (System.nanoTime() - heardNanos > SILENCE_MAX.toNanos()) {
                throw new IOException(
                        connection.address() + " has committed nothing for " + SILENCE_MAX.toSeconds() + " s");
            }
        }
        return command;
    }

    /** Acknowledges the stream from time to time. The first acknowledgement starts the stream after a snapshot. */
    public void keepAlive() throws IOException {
        if (System.nanoTime() - acknowledgedNanos >= ACK_INTERVAL.toNanos()) {
            acknowledgedNanos = System.nanoTime();
            connection.send(List.of("REPLCONF", "ACK", Long.toString(offset)));
        }
    }

    /** Reports the time of a standby's data to the master, or 0 during a full sync. */
    public void reportStandby(long millis) throws IOException {
        connection.send(List.of("REPLCONF", ReplicaProfile.STANDBY_OPTION, Long.toString(millis)));
    }

    /** Returns a command's name in lower case. */
    public static String nameOf(byte[][] command) {
        return ByteText.lower(ByteText.of(command[0]));
    }

    /** Returns null unless the command is a time mark. */
    public static @Nullable TimeMark markOf(byte[][] command) {
        return command.length == 2 && nameOf(command).equals("ping") ? TimeMark.parse(ByteText.of(command[1])) : null;
    }

    @Override
    public void close() {
        connection.close();
    }
}
