package dev.vedette.tools.snapshot;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.connection.SaveWatch;
import dev.vedette.tools.datafile.FileReport;
import dev.vedette.tools.datafile.RdbScan;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.rdb.ReplicaProfile;
import dev.vedette.wire.resp.TransferDecoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Receives a point-in-time snapshot from a server through the replication protocol, and verifies it. */
public final class SnapshotDownload implements TransferDecoder.Sink {

    private static final String STREAM_DATABASE = "repl-stream-db";

    private static final long RETRY_MILLIS = 100;

    /** The cause of a failure that may mean that the server forbids replication. */
    private static final class NotStarted extends Exception {
        private static final long serialVersionUID = 1L;
    }

    private final SaveWatch watch;
    private final List<Buffer> decoded = new ArrayList<>();

    /** The replication offset of the snapshot, or -1 if the server did not report it. */
    private long offset = -1;

    private Buffer rest = Buffer.buffer();
    private @Nullable VerifiedRdb verified;
    private String replicationId = "";

    private SnapshotDownload(SaveWatch watch) {
        this.watch = watch;
    }

    /**
     * Writes the snapshot to a new file that only its owner can read, verifies it and adds a missing checksum.
     *
     * @throws ToolException if the server or the connection fails
     * @throws IOException if the file cannot be written
     */
    public static SnapshotDownload to(Path file, RawConnection server, SaveWatch watch)
            throws IOException, ToolException {
        SnapshotDownload download = unverified(file, server, watch, false);
        download.verified = verify(file, server.address());
        return download;
    }

    /** Writes the snapshot without verifying it. With {@code follow}, the replication stream comes next. */
    public static SnapshotDownload unverified(Path file, RawConnection server, SaveWatch watch, boolean follow)
            throws IOException, ToolException {
        SnapshotDownload download = new SnapshotDownload(watch);
        try (FileChannel channel = createPrivate(file);
                StatusLine _ = StatusLine.ofTransfer(server, channel)) {
            download.receive(server, channel, follow);
        }
        return download;
    }

    static FileChannel createPrivate(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Adds the remedy to the failure of a backup's download, if the server forbids replication. */
    public static ToolException advised(ToolException failure, Connector connector, Endpoint server) {
        return isForbidden(failure, connector, server)
                ? failure.withMessage(
                        failure.getMessage() + "\nAllow PSYNC, or pass --scan to read the keys one by one.")
                : failure;
    }

    /** Returns whether a download has failed because the server forbids replication. False if that cannot be determined. */
    public static boolean isForbidden(ToolException failure, Connector connector, Endpoint server) {
        if (!(failure.getCause() instanceof NotStarted)) {
            return false;
        }
        try (Probe probe = new Probe(connector, server)) {
            return !probe.permitsReplication();
        } catch (ToolException unavailable) {
            failure.addSuppressed(unavailable);
            return false;
        }
    }

    /** The server has replied to the request with an error, or has closed the connection. */
    private static ToolException notStarted(ToolException failure) {
        failure.initCause(new NotStarted());
        return failure;
    }

    public VerifiedRdb verified() {
        return Objects.requireNonNull(verified, "the snapshot is unverified");
    }

    /** Returns the replication offset at the snapshot point, or -1 if the server only allowed SYNC. */
    public long offset() {
        return offset;
    }

    /** Returns the replication ID to which {@link #offset} refers. */
    public String replicationId() {
        return replicationId;
    }

    /** Returns the database that is selected at a snapshot's point. Unlike a master, a replica starts its stream without SELECT. */
    public static int streamDatabase(Path file) throws IOException {
        Map<String, String> fields = new HashMap<>();
        RdbScan header = new RdbScan() {
            @Override
            public void aux(byte[] name, byte[] value) {
                fields.put(ByteText.of(name), ByteText.of(value));
            }
        };
        try (FileChannel channel = FileChannel.open(file)) {
            RdbReader reader = new RdbReader(RdbSource.of(channel));
            while (!fields.containsKey(STREAM_DATABASE) && reader.next(header)) {
                // The field precedes the keys.
            }
        }
        return (int) Math.max(0, InfoFields.whole(fields.getOrDefault(STREAM_DATABASE, ""), 0));
    }

    /** Returns the first bytes of the replication stream, which arrived with the end of the snapshot. */
    public Buffer rest() {
        return rest;
    }

    /** Verifies the file, and adds a missing checksum. */
    static VerifiedRdb verify(Path partial, String server) throws IOException, ToolException {
        try {
            VerifiedRdb verified = RdbScan.read(partial);
            verified.addChecksum();
            return verified;
        } catch (RdbFormatException invalid) {
            throw ToolException.damaged("the snapshot from " + server + " is "
                    + FileReport.Damage.of(invalid).describe());
        }
    }

    private void receive(RawConnection server, FileChannel file, boolean follow) throws IOException, ToolException {
        TransferDecoder decoder = new TransferDecoder();
        for (Buffer chunk = request(server, follow); ; chunk = read(server, decoder)) {
            int end = decoder.feed(chunk, this);
            String error = decoder.error();
            if (error != null) {
                throw refusal(server, error.replaceFirst("^MASTER aborted.*?: ", ""));
            }
            for (Buffer bytes : decoded) {
                DurableFiles.write(file, ByteBuffer.wrap(bytes.getBytes()));
            }
            decoded.clear();
            if (decoder.complete()) {
                rest = chunk.slice(end, chunk.length());
                return;
            }
        }
    }

    /** Requests a full sync and returns the first bytes of the transfer. */
    private Buffer request(RawConnection server, boolean follow) throws ToolException {
        try {
            // All settings are optional. Without the first, the server saves to its own disk before it sends.
            if (ErrorKind.of(server.call("REPLCONF", "capa", "eof").text()) == ErrorKind.LOGIN) {
                throw ToolException.permanent(server.address() + " requires authentication. " + ErrorKind.LOGIN_ADVICE);
            }
            server.call("REPLCONF", follow ? ReplicaProfile.READER_OPTION : "rdb-only", "1");
            server.call("REPLCONF", "capa", ReplicaProfile.CAPABILITY);
            server.call("REPLCONF", "version", ReplicaProfile.VALKEY_VERSION);
            Frame reply = psync(server, follow);
            if (!reply.isError()) {
                String[] fullResync = reply.text().split(" ", -1);
                offset = fullResync.length == 3 ? InfoFields.whole(fullResync[2], -1) : -1;
                replicationId = fullResync.length == 3 ? fullResync[1] : "";
            } else if (!follow && ErrorKind.of(reply.text()) == ErrorKind.REFUSAL) {
                // Users that were set up for redis-cli --rdb may run only SYNC. It gives no offset to follow from.
                server.send(List.of("SYNC"));
            } else {
                throw refusal(server, reply.text());
            }
            watch.awaitData(server);
            return Buffer.buffer(server.read());
        } catch (IOException failure) {
            ToolException noReply = ToolException.failed(server.address() + " sent no snapshot: " + failure.getMessage()
                    + " (check the port and the TLS options)");
            throw failure instanceof InterruptedIOException ? noReply : notStarted(noReply);
        }
    }

    /** Retries a temporary error, except for a follower, which must first check that the server's history is still the same. */
    private Frame psync(RawConnection server, boolean follow) throws IOException, ToolException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(watch.timeoutSeconds());
        for (boolean first = true; ; first = false) {
            server.send(List.of("PSYNC", "?", "-1"));
            watch.awaitData(server);
            Frame reply = server.reply();
            if (follow
                    || !reply.isError()
                    || !ErrorKind.mayPass(reply.text())
                    || System.nanoTime() - deadlineNanos >= 0) {
                return reply;
            }
            if (first) {
                StatusLine.println(watch.out(), "Waiting: " + server.address() + " replies to PSYNC: " + reply.text());
            }
            var _ = server.awaitInput(Duration.ofMillis(RETRY_MILLIS));
        }
    }

    private static ToolException refusal(RawConnection server, String error) {
        ToolException failure = ToolException.ofReply(server.address() + " sent no snapshot: " + error, error);
        return ErrorKind.of(error) == ErrorKind.REFUSAL ? notStarted(failure) : failure;
    }

    private static Buffer read(RawConnection server, TransferDecoder decoder) throws ToolException {
        try {
            return Buffer.buffer(server.read());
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
