package dev.vedette.store.replication.role;

import dev.vedette.file.AtomicFile;
import dev.vedette.store.state.instance.Instance;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a replica's refusal of an emptied master across a restart. The file has one line: the master's replication ID, and the Unix time
 * of the last refusal in milliseconds. Called on the store's event loop; the changes are made in order on other threads.
 */
final class RefusalFile {

    /** After a longer absence of the replica, the writes that the master has taken since then count. */
    static final long VALID_MILLIS = 600_000;

    private static final Pattern LINE = Pattern.compile("(\\w{40}) (\\d{1,18})\n");

    private interface Change {
        void apply(Path file) throws IOException;
    }

    private final Instance instance;
    private CompletableFuture<Void> changes = CompletableFuture.completedFuture(null);
    private boolean exists;
    private volatile boolean failing;

    RefusalFile(Instance instance) {
        this.instance = instance;
    }

    /** Returns the replication ID of the refused master, or an empty string. Blocks, so it is for the start of the server. */
    String read() {
        try {
            Matcher line = LINE.matcher(Files.readString(path(), StandardCharsets.ISO_8859_1));
            exists = true;
            if (!line.matches()) {
                throw new IOException("it is damaged");
            }
            return instance.clock.nowMillis() - Long.parseLong(line.group(2)) <= VALID_MILLIS ? line.group(1) : "";
        } catch (NoSuchFileException none) {
            return "";
        } catch (IOException failure) {
            instance.log.log(
                    Level.WARNING,
                    "Ignoring " + path() + ", so an earlier refusal of an emptied master does not continue: "
                            + failure);
            return "";
        }
    }

    void write(String masterReplid) {
        byte[] line = (masterReplid + " " + instance.clock.nowMillis() + "\n").getBytes(StandardCharsets.ISO_8859_1);
        exists = true;
        change(file -> AtomicFile.write(file, line));
    }

    void delete() {
        if (exists) {
            exists = false;
            change(Files::deleteIfExists);
        }
    }

    private Path path() {
        return instance.config.resolve(instance.config.getString("dbfilename") + ".refusal");
    }

    private void change(Change change) {
        Path file = path();
        changes = changes.thenRunAsync(() -> apply(change, file), Thread::startVirtualThread);
    }

    private void apply(Change change, Path file) {
        try {
            change.apply(file);
            failing = false;
        } catch (IOException failure) {
            instance.log.log(
                    failing ? Level.DEBUG : Level.WARNING,
                    "Could not update " + file + ", which keeps the refusal of an emptied master across a restart: "
                            + failure);
            failing = true;
        }
    }
}
