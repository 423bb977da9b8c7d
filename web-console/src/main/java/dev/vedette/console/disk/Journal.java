package dev.vedette.console.disk;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores entries for a limited time, in files named {@code NAME-START.jsonl}. Each file covers a quarter of the
 * retention time and is deleted as a whole. Disk errors are logged and otherwise ignored.
 *
 * <p>Runs on the console's event loop, except for {@link #replay}.
 */
public final class Journal {

    private static final int SEGMENTS = 4;
    private static final int PENDING_MAX = 100;

    private final Vertx vertx;
    private final Path directory;
    private final String name;
    private final long keepMillis;
    private final System.Logger log;
    private int pending;
    private boolean failing;

    public Journal(Vertx vertx, Path directory, String name, long keepMillis, System.Logger log) {
        this.vertx = vertx;
        this.directory = directory;
        this.name = name;
        this.keepMillis = keepMillis;
        this.log = log;
    }

    /**
     * Passes all entries to the reader, oldest first, including expired ones that are still on disk. Blocks, and must
     * return before the first append.
     */
    public void replay(Consumer<JsonObject> reader) {
        try {
            for (Path file : segments().values()) {
                int damaged = new JsonLines(file).read(Long.MAX_VALUE, reader);
                if (damaged > 0) {
                    log.log(System.Logger.Level.WARNING, "Skipped " + damaged + " damaged lines in " + file);
                }
            }
        } catch (IOException e) {
            failed(e.toString());
        }
    }

    /** Appends an entry. The future also succeeds if the entry was dropped or the write failed. */
    public Future<Void> append(long atMillis, JsonObject entry) {
        return append(atMillis, List.of(entry));
    }

    /** Like {@link #append(long, JsonObject)}, for several entries. */
    public Future<Void> append(long atMillis, List<JsonObject> entries) {
        if (pending >= PENDING_MAX) {
            failed("the disk is too slow, so entries are dropped");
            return Future.succeededFuture();
        }
        pending++;
        return vertx.executeBlocking(() -> write(atMillis, entries)).transform(done -> {
            pending--;
            if (done.failed()) {
                failed(done.cause().toString());
            } else {
                failing = false;
            }
            return Future.succeededFuture();
        });
    }

    private Path write(long atMillis, List<JsonObject> entries) throws IOException {
        long start = atMillis - atMillis % (keepMillis / SEGMENTS);
        Path file = directory.resolve(name + "-" + start + ".jsonl");
        if (!Files.exists(file)) {
            deleteBefore(start - keepMillis);
        }
        for (JsonObject entry : entries) {
            new JsonLines(file).append(entry, false);
        }
        return file;
    }

    /** A file that cannot be deleted must not stop the appends. The next segment tries again. */
    private void deleteBefore(long startMillis) throws IOException {
        for (Path expired : segments().headMap(startMillis).values()) {
            try {
                Files.deleteIfExists(expired);
            } catch (IOException e) {
                log.log(System.Logger.Level.WARNING, "Cannot delete the expired history " + expired + ": " + e);
            }
        }
    }

    private NavigableMap<Long, Path> segments() throws IOException {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        Pattern own = Pattern.compile(Pattern.quote(name) + "-(\\d{1,18})\\.jsonl");
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    Matcher found = own.matcher(String.valueOf(file.getFileName()));
                    if (found.matches()) {
                        segments.put(Long.parseLong(found.group(1)), file);
                    }
                }
            }
        }
        return segments;
    }

    private void failed(String reason) {
        if (!failing) {
            failing = true;
            log.log(
                    System.Logger.Level.WARNING,
                    "Cannot persist the " + name + " history in " + directory + ": " + reason);
        }
    }
}
