package dev.vedette.store.load;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.commands.CommandTable;
import dev.vedette.file.FileErrors;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.persistence.aof.StoredFiles;
import dev.vedette.store.persistence.aof.StoredPosition;
import dev.vedette.store.persistence.snapshot.DumpLoader;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.replication.role.TailRecovery;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Loads the AOF: an RDB base through the {@link DumpLoader}, commands through {@link FileReplay}. Runs on the event loop. */
final class AppendOnlyLoad {

    sealed interface Outcome {
        /**
         * @param point the verified replication position, or null
         * @param estimate the likely position if it could not be verified, or null
         * @param recent the last bytes of the stream, to seed the backlog
         * @param database the database that is selected at the end of the files
         */
        @SuppressWarnings("ArrayRecordComponent") // never compared
        record Loaded(
                StoredFiles files,
                StoredPosition.@Nullable Point point,
                StoredPosition.@Nullable Point estimate,
                byte[] recent,
                int database)
                implements Outcome {}

        /** There is no AOF. */
        record Nothing() implements Outcome {}

        /** The reason has been logged. */
        record Failed(String reason) implements Outcome {}
    }

    private static final int RECENT_BYTES_MAX = 16 << 20;
    private static final byte[] NONE = {};

    private final Instance instance;
    private final Dataset dataset;
    private final CommandTable<Command> commands;
    private final Dispatcher dispatcher;
    private final DumpLoader loader;
    private final SnapshotEnvironment environment;
    private final Consumer<Outcome> done;

    private final Deque<StoredFiles.Part> remaining = new ArrayDeque<>();
    private @Nullable StoredFiles files;
    private @Nullable OtherServers toReplicas;
    private int tailBytes;
    private int database;
    private boolean staleKeysInBase;
    private boolean skippedCommands;
    private final long startNanos = System.nanoTime();
    private long partStartNanos;
    private long loadedBytes;

    /** @param done receives the outcome on the event loop */
    AppendOnlyLoad(
            Instance instance,
            Dataset dataset,
            CommandTable<Command> commands,
            Dispatcher dispatcher,
            DumpLoader loader,
            SnapshotEnvironment environment,
            Consumer<Outcome> done) {
        this.instance = instance;
        this.dataset = dataset;
        this.commands = commands;
        this.dispatcher = dispatcher;
        this.loader = loader;
        this.environment = environment;
        this.done = done;
    }

    private void log(System.Logger.Level level, String text) {
        instance.log.log(level, text);
    }

    /** Starts the load at server start-up. With {@code aof-recover-tail}, a master also queries its former replicas. */
    void startWithRecovery(OtherServers replicas) {
        toReplicas = instance.config.master() == null && instance.config.getBool("aof-recover-tail") ? replicas : null;
        start();
    }

    void start() {
        loader.announce();
        Path directory = instance.config.getPath("appenddirname");
        Path old = instance.config.getPath("appendfilename");
        String name = instance.config.getString("appendfilename");
        environment.workers().execute(() -> {
            try {
                StoredFiles found = StoredFiles.in(directory, name, old, environment.log());
                environment.loop().execute(() -> found(found));
            } catch (IOException e) {
                StoredFiles.explain(e, environment.log());
                environment.loop().execute(() -> end(new Outcome.Failed(FileErrors.describe(e))));
            }
        });
    }

    private void found(StoredFiles found) {
        files = found;
        remaining.addAll(found.parts());
        if (remaining.isEmpty()) {
            end(new Outcome.Nothing());
            return;
        }
        dataset.deleteAllKeys();
        dataset.persistence.setFunctionLibraries(List.of());
        dataset.changes.mute(true);
        loadNextPart();
    }

    private StoredFiles files() {
        return Objects.requireNonNull(files, "the files have not been found yet");
    }

    private void end(Outcome outcome) {
        dataset.changes.mute(false);
        dataset.persistence.load.end();
        done.accept(outcome);
    }

    // ------------------------------------------------------------------ the files

    private void loadNextPart() {
        StoredFiles.Part part = remaining.peek();
        if (part == null) {
            log(INFO, "DB loaded from append only file: " + secondsSince(startNanos));
            recoverTail();
            return;
        }
        partStartNanos = System.nanoTime();
        if (part.isDump()) {
            loadDump(part);
        } else {
            replay(part, 0);
        }
    }

    private static String secondsSince(long nanos) {
        return String.format(Locale.ROOT, "%.3f seconds", (System.nanoTime() - nanos) / 1e9);
    }

    private void partLoaded(StoredFiles.Part part) {
        log(
                INFO,
                "DB loaded from " + (part.isBase() ? "base" : "incr") + " file " + part.name() + ": "
                        + secondsSince(partStartNanos));
        remaining.remove();
        loadedBytes += part.bytes();
        loadNextPart();
    }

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
            loader.adopt(dump, dataset.keyspace);
            staleKeysInBase = !dump.isAofBase() && dump.hasExpiredKeys();
            if (dump.bytes() < part.bytes()) {
                log(INFO, "Reading the remaining AOF tail...");
            }
            replay(part, dump.bytes());
        });
    }

    private void replay(StoredFiles.Part part, long from) {
        if (part.bytes() == from) {
            partLoaded(part);
        } else {
            replay(part, from, 0, loadedBytes, () -> partLoaded(part));
        }
    }

    private void replay(StoredFiles.Part part, long from, int firstDatabase, long bytesBefore, Runnable then) {
        FileFeed feed = new FileFeed(instance, dataset.keyspace, dispatcher, part.name(), from, staleKeysInBase);
        feed.session().select(firstDatabase);
        new FileReplay(
                        instance,
                        dataset.persistence,
                        dispatcher,
                        environment,
                        files(),
                        part,
                        feed,
                        bytesBefore,
                        failure -> {
                            feed.forget();
                            if (failure != null) {
                                end(new Outcome.Failed(failure));
                                return;
                            }
                            database = feed.session().database();
                            skippedCommands |= feed.hasSkippedCommands();
                            then.run();
                        })
                .start();
    }

    // ------------------------------------------------------------------ the replication position

    private void recoverTail() {
        StoredPosition position = files().position();
        StoredPosition.TailRequest request = position == null ? null : position.tailRequest();
        if (toReplicas == null || position == null || request == null) {
            loaded();
        } else {
            new TailRecovery(instance, commands, toReplicas, request, tail -> appendTail(position, tail)).start();
        }
    }

    /** Appends the tail to the file and replays it from there, so that the file stays a copy of the stream. */
    private void appendTail(StoredPosition position, byte[] tail) {
        StoredFiles stored = files();
        long from = stored.lastBytes();
        environment.workers().execute(() -> {
            try {
                byte[] missing = position.verifyTail(tail);
                if (missing != null && missing.length > 0) {
                    stored.appendToLast(missing);
                }
            } catch (IOException e) {
                log(WARNING, "Could not append the recovered tail to the AOF: " + FileErrors.describe(e));
            }
            environment.loop().execute(() -> replayTail(from));
        });
    }

    private void replayTail(long from) {
        tailBytes = (int) (files().lastBytes() - from);
        if (tailBytes == 0) {
            loaded();
            return;
        }
        StoredFiles.Part last = files().parts().getLast();
        replay(last, from, database, loadedBytes - last.bytes(), () -> {
            log(WARNING, "Recovered the last " + tailBytes + " bytes of the append-only file from a replica.");
            loaded();
        });
    }

    private void loaded() {
        StoredPosition position = files().position();
        StoredPosition.Point point = position == null || skippedCommands ? null : position.point();
        if (point != null) {
            readRecent(point, recent -> end(new Outcome.Loaded(files(), point, null, recent, database)));
            return;
        }
        if (files().claimsPosition() && !dataset.appendOnly.isReloading()) {
            log(
                    WARNING,
                    "The AOF does not match its stored replication position: it was edited, or cut short by a power"
                            + " loss. Replication will use a full sync.");
        }
        StoredPosition.Point estimate =
                position == null || position.isAltered() || skippedCommands ? null : position.estimate();
        end(new Outcome.Loaded(files(), null, estimate, NONE, database));
    }

    private void readRecent(StoredPosition.Point point, Consumer<byte[]> then) {
        Path last = files().parts().getLast().file();
        long end = files().lastBytes();
        long backlogBytes =
                dataset.control.site.hasReaders() ? Long.MAX_VALUE : instance.config.getLong("repl-backlog-size");
        long wanted = Math.min(RECENT_BYTES_MAX, backlogBytes) + tailBytes;
        byte[] recent = new byte[(int) Math.min(point.verbatimBytes(), wanted)];
        environment.workers().execute(() -> {
            try (RandomAccessFile file = new RandomAccessFile(last.toFile(), "r")) {
                file.seek(end - recent.length);
                file.readFully(recent);
                environment.loop().execute(() -> then.accept(recent));
            } catch (IOException e) {
                log(WARNING, "Could not restore the backlog: " + FileErrors.describe(FileErrors.at(last, e)));
                environment.loop().execute(() -> then.accept(NONE));
            }
        });
    }
}
