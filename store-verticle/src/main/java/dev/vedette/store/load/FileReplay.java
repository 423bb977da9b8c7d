package dev.vedette.store.load;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.FileErrors;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.persistence.aof.StoredFiles;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.state.instance.Instance;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replays the commands of one AOF file. A worker thread reads blocks ahead. The event loop executes one block per iteration,
 * so that clients get their LOADING errors in between.
 */
final class FileReplay {

    private static final int BLOCK_BYTES = 128 * 1024;
    private static final int BLOCKS_AHEAD = 2;
    private static final byte[] END = {};

    private final Instance instance;
    private final PersistenceState persistence;
    private final Dispatcher dispatcher;
    private final SnapshotEnvironment environment;
    private final StoredFiles files;
    private final StoredFiles.Part part;
    private final FileFeed feed;
    private final long from;
    private final long loadedBytes;
    private final Consumer<@Nullable String> done;
    /** Only the last file may end with an incomplete command. */
    private final boolean isLast;

    private final BlockingQueue<byte[]> blocks = new ArrayBlockingQueue<>(BLOCKS_AHEAD);
    private volatile boolean over;
    private boolean running;
    private int turnsMissed;

    /**
     * @param feed executes the commands; the replay starts at its position
     * @param loadedBytes the total length of the earlier files
     * @param done receives null on success, or the failure, which has been logged
     */
    FileReplay(
            Instance instance,
            PersistenceState persistence,
            Dispatcher dispatcher,
            SnapshotEnvironment environment,
            StoredFiles files,
            StoredFiles.Part part,
            FileFeed feed,
            long loadedBytes,
            Consumer<@Nullable String> done) {
        this.instance = instance;
        this.persistence = persistence;
        this.dispatcher = dispatcher;
        this.environment = environment;
        this.files = files;
        this.part = part;
        this.feed = feed;
        this.from = feed.position();
        this.loadedBytes = loadedBytes;
        this.done = done;
        this.isLast = part.equals(files.parts().getLast());
    }

    void start() {
        feed.onResume(this::runLeft);
        environment.workers().execute(this::read);
    }

    /** Runs on the worker thread. */
    private void read() {
        try (FileChannel channel = FileChannel.open(part.file(), StandardOpenOption.READ)) {
            channel.position(from);
            ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
            while (!over && channel.read(block) >= 0) {
                if (!block.hasRemaining()) {
                    give(block.array());
                    block = ByteBuffer.allocate(BLOCK_BYTES);
                }
            }
            if (block.position() > 0) {
                give(Arrays.copyOf(block.array(), block.position()));
            }
            give(END);
        } catch (IOException e) {
            environment.loop().execute(() -> fail(readError(e)));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void give(byte[] block) throws InterruptedException {
        blocks.put(block);
        runSoon();
    }

    private void runSoon() {
        environment.loop().execute(() -> dispatcher.scripts().afterwards(this::run));
    }

    /** Executes one block per event-loop iteration. Does nothing while a slow script is running. */
    private void run() {
        if (running || feed.isHeldUp()) {
            turnsMissed++;
            return;
        }
        byte[] block = over ? null : blocks.poll();
        if (block == null) {
            return;
        }
        running = true; // tasks deferred by a slow script run before its command returns
        try {
            feed.take(block, block.length);
        } finally {
            running = false;
        }
        persistence.load.replayed(loadedBytes + feed.position());
        check(block.length == 0);
        runLeft();
    }

    /** Schedules the blocks that arrived while a command was waiting. */
    private void runLeft() {
        for (; turnsMissed > 0; turnsMissed--) {
            runSoon();
        }
    }

    private void check(boolean atEnd) {
        String rejection = feed.rejection();
        if (rejection != null) {
            fail(rejection);
        } else if (feed.isMalformed() && isLast) {
            over = true;
            blocks.clear();
            environment.workers().execute(this::lookAtTail);
        } else if (feed.isMalformed()) {
            fail(badFormat());
        } else if (atEnd) {
            over = true;
            ended();
        }
    }

    /** Checks on a worker thread whether the malformed bytes are a torn write: a partial command or transaction followed by zeros. */
    private void lookAtTail() {
        boolean torn = false;
        try (FileChannel channel = FileChannel.open(part.file(), StandardOpenOption.READ)) {
            torn = TornWrite.startsAt(channel, feed.position());
        } catch (IOException unreadable) {
            instance.log.log(WARNING, readError(unreadable));
        }
        boolean cut = torn;
        environment.loop().execute(() -> {
            if (cut) {
                feed.forget();
                cutShort();
            } else {
                over = false;
                fail(badFormat());
            }
        });
    }

    private String badFormat() {
        return "Bad file format reading the append only file " + part.name() + " at offset " + feed.position() + ". "
                + repairAdvice();
    }

    private String repairAdvice() {
        return "To cut the damaged tail, run: vedette check --fix "
                + part.file().getParent();
    }

    private String readError(IOException cause) {
        return "Unrecoverable error reading the append only file " + part.name() + ": " + FileErrors.describe(cause);
    }

    private void fail(String text) {
        if (!over) {
            over = true;
            blocks.clear();
            done.accept(failure(text));
        }
    }

    private void ended() {
        if (!feed.isCutShort()) {
            done.accept(null);
            return;
        }
        if (feed.session().inTransaction()) {
            instance.log.log(WARNING, "Revert incomplete MULTI/EXEC transaction in AOF file " + part.name());
            feed.forget();
        }
        cutShort();
    }

    private void cutShort() {
        if (!isLast) {
            done.accept(failure("Fatal error: the truncated file is not the last file"));
        } else if (!instance.config.getBool("aof-load-truncated")) {
            done.accept(failure("Unexpected end of file reading the append only file " + part.name() + " at offset "
                    + feed.position() + ". Set aof-load-truncated to yes, or repair the file. " + repairAdvice()));
        } else {
            cut(feed.position());
        }
    }

    private String failure(String text) {
        instance.log.log(WARNING, text);
        return text;
    }

    /** Truncates the incomplete command or transaction at the end of the file. */
    private void cut(long length) {
        instance.log.log(WARNING, "!!! Warning: short read while loading the AOF file " + part.name() + "!!!");
        instance.log.log(WARNING, "!!! Truncating the AOF " + part.name() + " at offset " + length + " !!!");
        environment.workers().execute(() -> {
            try {
                files.truncateLast(length);
                environment.loop().execute(() -> {
                    instance.log.log(
                            WARNING, "AOF " + part.name() + " loaded anyway because aof-load-truncated is enabled");
                    done.accept(null);
                });
            } catch (IOException e) {
                environment
                        .loop()
                        .execute(() -> done.accept(failure(
                                "Error truncating the AOF file " + part.name() + ": " + FileErrors.describe(e))));
            }
        });
    }
}
