package dev.vedette.replication.replica;

import dev.vedette.file.PortableFiles;
import dev.vedette.file.PrivateFiles;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a received snapshot asynchronously to a temporary file in the node's directory. {@link #write} signals
 * backpressure, which bounds the queued bytes.
 */
final class RdbFile {

    private static final int QUEUED_BYTES_HIGH = 4 * 1024 * 1024;

    private static final class Write {
        private final int length;
        private boolean done;

        Write(int length) {
            this.length = length;
        }
    }

    private final Vertx vertx;
    private final String path;
    private final Runnable onRoom;
    private final Consumer<Throwable> onFailure;
    private final Promise<Void> flushed = Promise.promise();
    private final Promise<Void> removed = Promise.promise();
    private final ArrivingFile arriving;
    // The writes in progress, oldest first. They may complete in any order.
    private final Deque<Write> writes = new ArrayDeque<>();
    private @Nullable AsyncFile file;
    private Buffer beforeOpen = Buffer.buffer();
    private long queuedBytes;
    private boolean wasHigh;
    private boolean ended;
    private boolean failed;
    private boolean abandoned;

    private RdbFile(Vertx vertx, String directory, String name, Runnable onRoom, Consumer<Throwable> onFailure) {
        this.vertx = vertx;
        Path whole = Path.of(directory, name);
        this.path = whole.toString();
        this.arriving = new ArrivingFile(whole);
        this.onRoom = onRoom;
        this.onFailure = onFailure;
    }

    /**
     * Creates the file asynchronously. A failure is reported through {@code onFailure}.
     *
     * @param onRoom called when the queue has drained after {@link #write} returned false
     */
    static RdbFile create(Vertx vertx, String directory, String name, Runnable onRoom, Consumer<Throwable> onFailure) {
        RdbFile file = new RdbFile(vertx, directory, name, onRoom, onFailure);
        file.open();
        return file;
    }

    private void open() {
        OpenOptions options =
                new OpenOptions().setRead(false).setWrite(true).setCreate(true).setTruncateExisting(true);
        if (PortableFiles.isUnix(Path.of(path))) {
            options.setPerms(PrivateFiles.newFileMode());
        }
        vertx.fileSystem().open(path, options).onComplete(opened -> {
            if (opened.failed()) {
                removed.complete();
                fail(opened.cause());
                return;
            }
            AsyncFile open = opened.result();
            file = open;
            if (abandoned) {
                removeAfter(open.close());
                return;
            }
            Buffer early = beforeOpen;
            beforeOpen = Buffer.buffer();
            if (early.length() > 0) {
                writeNow(open, early);
            }
            flushIfDone();
        });
    }

    String path() {
        return path;
    }

    /** Returns a source that reads the file as it grows. */
    ArrivingFile arriving() {
        return arriving;
    }

    /** Appends bytes. Returns false if the socket should be paused until {@code onRoom} is called. */
    boolean write(Buffer bytes) {
        queuedBytes += bytes.length();
        AsyncFile open = file;
        if (open == null) {
            beforeOpen.appendBuffer(bytes);
        } else {
            writeNow(open, bytes);
        }
        if (queuedBytes > QUEUED_BYTES_HIGH) {
            wasHigh = true;
            return false;
        }
        return true;
    }

    private void writeNow(AsyncFile open, Buffer bytes) {
        Write write = new Write(bytes.length());
        writes.add(write);
        open.write(bytes).onComplete(written -> {
            queuedBytes -= write.length;
            if (written.failed()) {
                fail(written.cause());
                return;
            }
            write.done = true;
            reportArrived();
            if (wasHigh && queuedBytes < QUEUED_BYTES_HIGH / 2) {
                wasHigh = false;
                onRoom.run();
            }
            flushIfDone();
        });
    }

    private void reportArrived() {
        long bytes = 0;
        for (Write first = writes.peek(); first != null && first.done; first = writes.peek()) {
            bytes += first.length;
            writes.remove();
        }
        arriving.grown(bytes);
    }

    /** Finishes the file. The future completes when all bytes are written and the file is closed. */
    Future<Void> complete() {
        ended = true;
        flushIfDone();
        return flushed.future();
    }

    private void flushIfDone() {
        AsyncFile open = file;
        if (ended && !abandoned && !failed && queuedBytes == 0 && open != null) {
            file = null;
            open.close().onComplete(flushed);
        }
    }

    private void fail(Throwable cause) {
        if (!failed) {
            failed = true;
            arriving.fail(cause.toString());
            if (!abandoned) {
                onFailure.accept(cause);
            }
        }
    }

    /** Aborts the transfer and deletes the file. The future completes after that attempt. */
    Future<Void> abandon() {
        if (!abandoned) {
            abandoned = true;
            arriving.fail("transfer aborted");
            AsyncFile open = file;
            if (open != null) {
                removeAfter(open.close());
            } else if (ended) {
                removeAfter(flushed.future());
            }
        }
        return removed.future();
    }

    private void removeAfter(Future<Void> closed) {
        closed.transform(_ -> vertx.fileSystem().delete(path)).onComplete(_ -> removed.tryComplete());
    }
}
