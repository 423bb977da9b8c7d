package dev.vedette.store;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.store.appendonly.AppendOnlyFile;
import dev.vedette.store.appendonly.StoredFiles;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.command.ServerState;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.role.TailRecovery;
import dev.vedette.store.snapshot.DumpLoader;
import dev.vedette.store.snapshot.Workplace;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Loads what an append-only file holds: the base, if it is a dump, as any dump; everything else by running it. */
final class AppendOnlyLoad {

    /** How it ends. */
    sealed interface Outcome {
        /**
         * The data is there.
         *
         * @param point where it stands in a replication stream, or null when nobody could go on from there
         * @param recent what led up to there last, for replicas that do not have it yet
         * @param database the one selected at the end
         */
        record Loaded(AppendOnlyFile.Found found, StoredFiles.@Nullable Point point, Buffer recent, int database)
                implements Outcome {}

        /** There are no such files. */
        record Nothing() implements Outcome {}

        /** They cannot be loaded; the reason is logged already. */
        record Failed(String reason) implements Outcome {}
    }

    private static final int RECENT_BYTES_MAX = 16 << 20;
    private static final int SELECT_BYTES_MAX = 33;

    private final ServerState server;
    private final Dispatcher dispatcher;
    private final DumpLoader loader;
    private final Workplace workplace;
    private final Consumer<Outcome> done;

    private final Deque<StoredFiles.Part> left = new ArrayDeque<>();
    private @Nullable StoredFiles files;
    private @Nullable OtherServers toReplicas;
    private int tailBytes;
    private int database;
    private long lastCommandBytes;
    private boolean foreign;
    private final long beganNanos = System.nanoTime();
    private long partBeganNanos;
    private long loadedBytes;

    /** @param done told on the event loop how it ended */
    AppendOnlyLoad(
            ServerState server, Dispatcher dispatcher, DumpLoader loader, Workplace workplace, Consumer<Outcome> done) {
        this.server = server;
        this.dispatcher = dispatcher;
        this.loader = loader;
        this.workplace = workplace;
        this.done = done;
    }

    private void log(System.Logger.Level level, String text) {
        server.log.log(level, text);
    }

    /** As {@link #begin}, at a server's start: a master also takes from its replicas what a crash took from the file. */
    void recover(OtherServers replicas) {
        toReplicas = server.config.master() == null ? replicas : null;
        begin();
    }

    /** Begins. Event loop. */
    void begin() {
        loader.announce();
        Path folder = server.config.getPath("appenddirname");
        Path old = server.config.getPath("appendfilename");
        String name = server.config.getString("appendfilename");
        workplace.workers().execute(() -> {
            try {
                StoredFiles found = StoredFiles.in(folder, name, old, workplace.log());
                workplace.loop().execute(() -> found(found));
            } catch (IOException e) {
                StoredFiles.explain(e, workplace.log());
                workplace.loop().execute(() -> end(new Outcome.Failed(ConfigRewriter.reason(e))));
            }
        });
    }

    private void found(StoredFiles found) {
        files = found;
        left.addAll(found.parts());
        if (left.isEmpty()) {
            end(new Outcome.Nothing());
            return;
        }
        FullSync.empty(server);
        server.changes.mute(true);
        next();
    }

    private StoredFiles files() {
        return Objects.requireNonNull(files, "nothing was found yet");
    }

    private void next() {
        StoredFiles.Part part = left.peek();
        if (part == null) {
            log(
                    INFO,
                    String.format(
                            Locale.ROOT,
                            "DB loaded from append only file: %.3f seconds",
                            (System.nanoTime() - beganNanos) / 1e9));
            recoverTail();
            return;
        }
        partBeganNanos = System.nanoTime();
        if (part.isDump()) {
            loadDump(part);
        } else {
            replay(part, 0);
        }
    }

    private void recoverTail() {
        StoredFiles.Point point = point();
        if (toReplicas == null || point == null || files().replicas().isEmpty()) {
            loaded();
            return;
        }
        new TailRecovery(server, toReplicas, point, this::appendTail).ask(files().replicas());
    }

    /** The tail goes into the file first and is run from there, so the file stays the stream byte for byte. */
    private void appendTail(byte[] tail) {
        if (tail.length == 0) {
            loaded();
            return;
        }
        StoredFiles stored = files();
        workplace.workers().execute(() -> {
            try {
                long from = stored.append(tail);
                workplace.loop().execute(() -> replayTail(from));
            } catch (IOException e) {
                String text = "Can't add to the append-only file what only a replica has: " + ConfigRewriter.reason(e);
                log(WARNING, text);
                workplace.loop().execute(() -> end(new Outcome.Failed(text)));
            }
        });
    }

    private void replayTail(long from) {
        StoredFiles.Part last = files().parts().getLast();
        new FileReplay(server, dispatcher, workplace, last, from, true, loadedBytes - last.bytes(), outcome -> {
                    switch (outcome) {
                        case FileReplay.Outcome.Done ran -> {
                            database = ran.database();
                            tailBytes = (int) ran.commandBytes();
                            lastCommandBytes += tailBytes;
                            log(
                                    WARNING,
                                    "Recovered the last " + tailBytes
                                            + " bytes of the append-only file from a replica.");
                            loaded();
                        }
                        case FileReplay.Outcome.Failed(String reason) -> end(new Outcome.Failed(reason));
                    }
                })
                .start(database);
    }

    private StoredFiles.@Nullable Point point() {
        return foreign ? null : files().point(lastCommandBytes);
    }

    private void loaded() {
        AppendOnlyFile.Found all =
                new AppendOnlyFile.Found(lastCommandBytes, files().baseBytes(), files().allBytes() + tailBytes);
        StoredFiles.Point point = point();
        if (point == null) {
            end(new Outcome.Loaded(all, null, Buffer.buffer(), database));
        } else {
            readRecent(recent -> end(new Outcome.Loaded(all, point, recent, database)));
        }
    }

    /** The file holds the change stream byte for byte, unless it was annotated. */
    private void readRecent(Consumer<Buffer> done) {
        StoredFiles.Part last = files().parts().getLast();
        long commandBytes = lastCommandBytes;
        // A replica's increment begins with a SELECT that is not in the stream.
        long streamBytes = server.config.master() == null ? commandBytes : Math.max(0, commandBytes - SELECT_BYTES_MAX);
        long wanted = Math.min(
                streamBytes, Math.min(RECENT_BYTES_MAX, server.config.getLong("repl-backlog-size")) + tailBytes);
        workplace.workers().execute(() -> {
            Buffer recent = Buffer.buffer();
            try (RandomAccessFile file = new RandomAccessFile(last.file().toFile(), "r")) {
                byte[] bytes = new byte[file.length() == commandBytes ? (int) wanted : 0];
                file.seek(commandBytes - bytes.length);
                file.readFully(bytes);
                recent = Buffer.buffer(bytes);
            } catch (IOException e) {
                log(WARNING, "Replicas may need all data anew: " + ConfigRewriter.reason(e));
            }
            Buffer read = recent;
            workplace.loop().execute(() -> done.accept(read));
        });
    }

    private void end(Outcome outcome) {
        server.changes.mute(false);
        server.persistence.loading = false;
        done.accept(outcome);
    }

    private void partDone(StoredFiles.Part part) {
        log(
                INFO,
                String.format(
                        Locale.ROOT,
                        "DB loaded from %s file %s: %.3f seconds",
                        part.isBase() ? "base" : "incr",
                        part.name(),
                        (System.nanoTime() - partBeganNanos) / 1e9));
        left.remove();
        loadedBytes += part.bytes();
        next();
    }

    // ------------------------------------------------------------------ a dump

    private void loadDump(StoredFiles.Part part) {
        log(
                INFO,
                part.isOldStyle()
                        ? "Reading RDB preamble from AOF file..."
                        : "Reading RDB base file on AOF loading...");
        loader.file(part.file(), DumpLoader.Purpose.APPEND_ONLY_BASE, outcome -> {
            loader.announce();
            if (!(outcome instanceof DumpLoader.Outcome.Loaded(var dump))) {
                String text = part.isOldStyle()
                        ? "Error reading the RDB preamble of the AOF file " + part.name() + ", AOF loading aborted"
                        : "Error reading the RDB base file " + part.name() + ", AOF loading aborted";
                log(WARNING, text);
                end(new Outcome.Failed(text));
                return;
            }
            loader.adopt(dump, server.keyspace);
            if (dump.bytes() < part.bytes()) {
                log(INFO, "Reading the remaining AOF tail...");
                replay(part, dump.bytes());
            } else {
                lastCommandBytes = 0;
                partDone(part);
            }
        });
    }

    // ------------------------------------------------------------------ commands

    private void replay(StoredFiles.Part part, long from) {
        if (part.bytes() == from) {
            lastCommandBytes = 0;
            partDone(part);
            return;
        }
        new FileReplay(server, dispatcher, workplace, part, from, left.size() == 1, loadedBytes, outcome -> {
                    switch (outcome) {
                        case FileReplay.Outcome.Done ran -> {
                            database = ran.database();
                            lastCommandBytes = ran.commandBytes();
                            foreign = ran.isForeign();
                            partDone(part);
                        }
                        case FileReplay.Outcome.Failed(String reason) -> end(new Outcome.Failed(reason));
                    }
                })
                .start(0);
    }
}
