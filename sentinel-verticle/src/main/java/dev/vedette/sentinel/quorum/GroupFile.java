package dev.vedette.sentinel.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.FileErrors;
import dev.vedette.file.Fsync;
import dev.vedette.topology.MapJson;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/** Stores a sentinel's {@link KnownMaps} for one master, beside its Raft files. */
final class GroupFile {

    static final String NAME = "group.json";

    private static final long RETRY_MS = 1000;

    /**
     * The contents of the file.
     *
     * @param address the address that this sentinel last announced, or empty
     */
    record Contents(String address, KnownMaps maps) {
        static final Contents EMPTY = new Contents("", KnownMaps.NONE);
    }

    private final Environment environment;
    private final WorkerExecutor disk;
    private final Path directory;
    private final Path path;
    private Contents saved = Contents.EMPTY;
    private boolean saving;
    private long retryAtMs;
    private @Nullable String error;

    /** @param disk a single thread, so that reads and writes of the file stay in order */
    GroupFile(Environment environment, WorkerExecutor disk, Path directory) {
        this.environment = environment;
        this.disk = disk;
        this.directory = directory;
        this.path = directory.resolve(NAME);
    }

    /** Reads the file. An unreadable file counts as empty, because the nodes and the other sentinels have the maps too. */
    Future<Contents> load() {
        return disk.executeBlocking(this::read)
                .otherwise(failure -> {
                    environment.log().log(
                            Level.WARNING,
                            "Cannot read " + path + ": " + describe(failure)
                                    + ". This sentinel will read the map from the servers instead");
                    return Contents.EMPTY;
                })
                .map(contents -> saved = contents);
    }

    private Contents read() throws IOException {
        if (!Files.exists(path)) {
            return Contents.EMPTY;
        }
        try {
            return MapJson.read(new String(new ConfigurationFile(path).read(), UTF_8), Contents.class);
        } catch (IllegalArgumentException damaged) {
            Path kept = directory.resolve(NAME + ".damaged");
            Files.move(path, kept, StandardCopyOption.REPLACE_EXISTING);
            throw new IOException("it is damaged (" + damaged.getMessage() + ") and was renamed to " + kept, damaged);
        }
    }

    /** Returns the contents that are known to be fsynced. */
    Contents saved() {
        return saved;
    }

    /** Returns why the last write failed, or null. */
    @Nullable
    String error() {
        return error;
    }

    /** Starts a write if the contents have changed, unless one is in progress or has just failed. */
    void update(Contents contents, Runnable done) {
        if (!saving && environment.nowMs() >= retryAtMs && !contents.equals(saved)) {
            save(contents).onComplete(result -> done.run());
        }
    }

    /** Writes and fsyncs the file. */
    Future<Void> save(Contents contents) {
        saving = true;
        return disk.<Void>executeBlocking(() -> {
                    write(contents);
                    return null;
                })
                .andThen(result -> {
                    saving = false;
                    String before = error;
                    error = result.succeeded()
                            ? null
                            : "Cannot write " + path + ": " + describe(result.cause())
                                    + ". Check the disk's free space and permissions";
                    if (error == null) {
                        saved = contents;
                        return;
                    }
                    retryAtMs = environment.nowMs() + RETRY_MS;
                    if (before == null) {
                        environment.log().log(Level.WARNING, error);
                    }
                });
    }

    private void write(Contents contents) throws IOException {
        if (!Files.exists(path)) {
            Files.createDirectories(directory);
            Fsync.parentOf(directory);
            Fsync.parentOf(environment.directory());
        }
        new ConfigurationFile(path).write((MapJson.write(contents) + "\n").getBytes(UTF_8));
    }

    private static String describe(Throwable failure) {
        return failure instanceof IOException io ? FileErrors.describe(io) : String.valueOf(failure);
    }
}
