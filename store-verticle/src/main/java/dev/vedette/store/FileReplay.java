package dev.vedette.store;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.store.appendonly.StoredFiles;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.ServerState;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.connection.FileFeed;
import dev.vedette.store.snapshot.Workplace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * Runs the commands of one file of an append-only file.
 *
 * <pre>
 *   worker      reads blocks of the file, one or two ahead
 *   event loop  runs a block, has a turn for clients (who hear LOADING), runs the next
 * </pre>
 */
final class FileReplay {

    private static final int BLOCK_BYTES = 128 * 1024;
    private static final int BLOCKS_AHEAD = 2;
    private static final byte[] END = {};
    /** What is longer was not torn in one write. */
    private static final long TAIL_BYTES_MAX = 1 << 30;

    /** How it ends. */
    sealed interface Outcome {
        /**
         * All commands have run.
         *
         * @param database the one selected at the end
         * @param commandBytes how much of the file are commands
         * @param isForeign whether another server has written to it
         */
        record Done(int database, long commandBytes, boolean isForeign) implements Outcome {}

        /** They cannot all be run; the reason is logged already. */
        record Failed(String reason) implements Outcome {}
    }

    private final ServerState server;
    private final Dispatcher dispatcher;
    private final Workplace workplace;
    private final Consumer<Outcome> done;
    private final boolean isLast;
    /** Of the files before. */
    private final long loadedBytes;

    private final StoredFiles.Part part;
    private final long from;
    private final FileFeed feed;
    private final BlockingQueue<byte[]> blocks = new ArrayBlockingQueue<>(BLOCKS_AHEAD);
    private volatile boolean over;
    private boolean running;
    private int turnsMissed;

    /**
     * A file to be run from that byte on.
     *
     * @param isLast whether it is the last one: only that may end in the midst of a command
     * @param loadedBytes length of those before
     * @param done told on the event loop how it ended
     */
    FileReplay(
            ServerState server,
            Dispatcher dispatcher,
            Workplace workplace,
            StoredFiles.Part part,
            long from,
            boolean isLast,
            long loadedBytes,
            Consumer<Outcome> done) {
        this.server = server;
        this.dispatcher = dispatcher;
        this.workplace = workplace;
        this.isLast = isLast;
        this.loadedBytes = loadedBytes;
        this.done = done;
        this.part = part;
        this.from = from;
        this.feed = new FileFeed(server, dispatcher);
    }

    /** Begins with that database selected. */
    void start(int database) {
        feed.select(database);
        feed.onResume(this::runLeft);
        workplace.workers().execute(this::read);
    }

    /** On the worker. */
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
            workplace
                    .loop()
                    .execute(() -> fail("Unrecoverable error reading the append only file " + part.name() + ": "
                            + ConfigRewriter.reason(e)));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void give(byte[] block) throws InterruptedException {
        blocks.put(block);
        runSoon();
    }

    private void runSoon() {
        workplace.loop().execute(() -> dispatcher.scripts().afterwards(this::run));
    }

    /** One block in each turn of the event loop; not in the midst of a script that takes its time. */
    private void run() {
        if (running || feed.isHeldUp()) {
            turnsMissed++;
            return;
        }
        byte[] block = over ? null : blocks.poll();
        if (block == null) {
            return;
        }
        running = true; // what waits for the end of a slow script comes before its command has ended
        boolean well;
        try {
            well = feed.take(block, block.length);
        } finally {
            running = false;
        }
        server.persistence.loadReadBytes = loadedBytes + from + feed.ranBytes();
        check(well, block.length == 0);
        runLeft();
    }

    /** Runs what has come while a command had to wait. */
    private void runLeft() {
        for (; turnsMissed > 0; turnsMissed--) {
            runSoon();
        }
    }

    private void check(boolean well, boolean last) {
        String problem = feed.problem();
        if (problem != null && problem.startsWith("Bad") && isLast && !over) {
            over = true;
            workplace.workers().execute(this::lookAtTail);
        } else if (problem != null) {
            fail(problem.startsWith("Bad") ? badFormat() : problem + " " + part.name());
        } else if (well && last) {
            over = true;
            ended();
        }
    }

    /** On a worker: a power cut may have left the last command half written, with zeros behind it. */
    private void lookAtTail() {
        boolean torn = false;
        try (FileChannel channel = FileChannel.open(part.file(), StandardOpenOption.READ)) {
            long start = from + feed.ranBytes();
            ByteBuffer tail = ByteBuffer.allocate((int) Math.min(TAIL_BYTES_MAX, channel.size() - start));
            int got = 0;
            while (tail.hasRemaining() && got >= 0) {
                got = channel.read(tail, start + tail.position());
            }
            torn = FileFeed.isTorn(tail.array());
        } catch (IOException unreadable) {
            server.log.log(
                    WARNING,
                    "Unrecoverable error reading the append only file " + part.name() + ": "
                            + ConfigRewriter.reason(unreadable));
        }
        boolean cut = torn;
        workplace.loop().execute(() -> {
            if (cut) {
                feed.discard();
                cutShort();
            } else {
                over = false;
                fail(badFormat());
            }
        });
    }

    private String badFormat() {
        return "Bad file format reading the append only file " + part.name()
                + ": make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>";
    }

    private void fail(String text) {
        if (!over) {
            over = true;
            blocks.clear();
            server.log.log(WARNING, text);
            done.accept(new Outcome.Failed(text));
        }
    }

    private void ended() {
        if (!feed.isCutShort()) {
            allRan();
            return;
        }
        if (feed.isInTransaction()) {
            server.log.log(WARNING, "Revert incomplete MULTI/EXEC transaction in AOF file " + part.name());
            feed.discard();
        }
        cutShort();
    }

    private void allRan() {
        boolean foreign = feed.isForeign() && !part.wasEnded();
        done.accept(new Outcome.Done(feed.database(), feed.commandBytes(), foreign));
    }

    private void cutShort() {
        if (!isLast) {
            done.accept(failure("Fatal error: the truncated file is not the last file"));
        } else if (!server.config.getBool("aof-load-truncated")) {
            done.accept(failure("Unexpected end of file reading the append only file " + part.name()
                    + ". You can: 1) Make a backup of your AOF file, then use ./redis-check-aof --fix"
                    + " <filename.manifest>. 2) Alternatively you can set the 'aof-load-truncated' configuration"
                    + " option to yes and restart the server."));
        } else {
            cut(from + feed.ranBytes());
        }
    }

    private Outcome failure(String text) {
        server.log.log(WARNING, text);
        return new Outcome.Failed(text);
    }

    /** What was not written to its end goes. */
    private void cut(long length) {
        server.log.log(WARNING, "!!! Warning: short read while loading the AOF file " + part.name() + "!!!");
        server.log.log(WARNING, "!!! Truncating the AOF " + part.name() + " at offset " + length + " !!!");
        workplace.workers().execute(() -> {
            try (FileChannel channel = FileChannel.open(part.file(), StandardOpenOption.WRITE)) {
                channel.truncate(length);
                channel.force(true);
                workplace.loop().execute(() -> {
                    server.log.log(
                            WARNING, "AOF " + part.name() + " loaded anyway because aof-load-truncated is enabled");
                    allRan();
                });
            } catch (IOException e) {
                workplace
                        .loop()
                        .execute(() -> done.accept(failure(
                                "Error truncating the AOF file " + part.name() + ": " + ConfigRewriter.reason(e))));
            }
        });
    }
}
