package dev.vedette.store.sharding;

import dev.vedette.file.Fsync;
import dev.vedette.store.state.instance.Instance;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the uncommitted {@link SlotMove}s across a crash, in a file beside the state file. Each line is {@code open} or
 * {@code finished}, the slot, the ids of the source and target shards, and the source's version. The file exists only while
 * moves are pending.
 *
 * <p>Writes block the event loop, as the write of {@code nodes.conf} does in Redis. They are fsynced if the keys are.
 */
final class SlotJournal {

    record Line(SlotMove move, long sourceVersion) {}

    private static final Pattern LINE = Pattern.compile("(?m)^(open|finished) (\\d{1,5}) (\\S+) (\\S+) (\\d{1,18})\n");

    private final Instance instance;

    /** The file, or null if none exists. */
    private @Nullable Path file;

    private boolean torn;

    SlotJournal(Instance instance) {
        this.instance = instance;
    }

    private Path path() {
        Path stateFile = instance.config.getPath("cluster-config-file");
        return stateFile.resolveSibling(stateFile.getFileName() + ".slots");
    }

    /** Returns the stored moves, oldest first. */
    List<Line> read() {
        if (!Files.exists(path())) {
            return List.of();
        }
        file = path();
        try {
            String text = Files.readString(path(), StandardCharsets.ISO_8859_1);
            torn = !text.endsWith("\n");
            return parse(text);
        } catch (IOException failure) {
            warn("read", failure, "Run 'redis-cli --cluster fix' with --cluster-search-multiple-owners.");
            return List.of();
        }
    }

    /** Skips incomplete lines. Their commands were never acknowledged. */
    static List<Line> parse(String text) {
        return LINE.matcher(text)
                .results()
                .map(line -> new Line(
                        new SlotMove(
                                Integer.parseInt(line.group(2)),
                                line.group(3),
                                line.group(4),
                                line.group(1).equals("finished")),
                        Long.parseLong(line.group(5))))
                .toList();
    }

    static String format(Line line) {
        SlotMove move = line.move;
        return (move.finished() ? "finished " : "open ") + move.slot() + " " + move.sourceShardId() + " "
                + move.targetShardId() + " " + line.sourceVersion + "\n";
    }

    /** Returns false if the move could not be stored. */
    boolean append(Line line) {
        if (torn) {
            return false;
        }
        boolean created = file == null;
        Path target = file == null ? path() : file;
        file = target;
        try (FileOutputStream out = new FileOutputStream(target.toFile(), true)) {
            out.write(format(line).getBytes(StandardCharsets.ISO_8859_1));
            if (instance.config.getBool("appendonly")
                    && instance.config.getString("appendfsync").equals("always")) {
                out.getFD().sync();
                if (created) {
                    Fsync.parentOf(target);
                }
            }
            return true;
        } catch (IOException failure) {
            torn = true;
            warn("write", failure, "CLUSTER SETSLOT waits for the voters instead.");
            return false;
        }
    }

    void delete() {
        try {
            if (file != null && Files.isRegularFile(file)) {
                Files.delete(file);
            }
            file = null;
            torn = false;
        } catch (IOException failure) {
            warn("delete", failure, "Delete it before the next start.");
        }
    }

    private void warn(String action, IOException failure, String advice) {
        instance.log.log(Level.WARNING, "Can't " + action + " " + path() + ": " + failure.getMessage() + ". " + advice);
    }
}
