package dev.vedette.replication.replica;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.PrivateFiles;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves writes that a full sync is about to discard, in a format that {@code redis-cli --pipe} can replay. The file
 * selects the right database and omits PING, REPLCONF, PUBLISH and SPUBLISH.
 *
 * <p>The file I/O blocks, so it must run on a worker thread.
 */
final class LostWritesFile {

    static final int FILES_MAX = 20;

    private static final Pattern NAME = Pattern.compile("lost-writes-\\p{XDigit}+-\\d+\\.resp");
    private static final Set<String> NO_WRITES = Set.of("ping", "replconf", "publish", "spublish");
    private static final Set<String> FRAMES = Set.of("multi", "exec");

    private final OutputStream out;
    private byte @Nullable [][] select;
    private boolean selected;
    private long writes;

    private LostWritesFile(OutputStream out) {
        this.out = out;
    }

    /** Returns the file name, which contains the replication ID and the offset of the first lost byte. */
    static String name(String replid, long firstOffset) {
        return "lost-writes-" + replid + "-" + firstOffset + ".resp";
    }

    /**
     * Writes the file atomically and durably. Creates no file if the lost stream contains no writes.
     *
     * @param file the target; a file left by an earlier sync attempt is replaced
     * @param before the preceding stream, used only to find the selected database; complete commands
     * @param lost the stream to save; complete commands
     * @return the number of writes saved
     */
    static long write(Path file, List<Buffer> before, List<Buffer> lost) throws IOException {
        Path temporary = file.resolveSibling("temp-" + ProcessHandle.current().pid() + "-" + file.getFileName());
        try {
            LostWritesFile content;
            try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(PrivateFiles.open(
                    temporary,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE)))) {
                content = new LostWritesFile(out);
                content.commands(before, false);
                content.commands(lost, true);
            }
            if (content.writes > 0) {
                AtomicFile.publish(temporary, file);
            }
            return content.writes;
        } catch (RespFormatException bad) {
            throw new IOException(bad);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Deletes and returns the files in the directory of {@code newest} that exceed {@link #FILES_MAX}, the oldest ones. */
    static List<Path> deleteOldest(Path newest) throws IOException {
        List<Path> surplus;
        try (Stream<Path> files = Files.list(newest.resolveSibling("."))) {
            surplus = files.filter(
                            file -> NAME.matcher(file.getFileName().toString()).matches())
                    .sorted(Comparator.comparingLong(file -> file.getFileName().equals(newest.getFileName())
                            ? Long.MIN_VALUE
                            : -file.toFile().lastModified()))
                    .skip(FILES_MAX)
                    .toList();
        }
        for (Path file : surplus) {
            Files.delete(file);
        }
        return surplus;
    }

    private void commands(List<Buffer> stream, boolean lost) throws IOException, RespFormatException {
        CommandDecoder decoder = new CommandDecoder(Integer.MAX_VALUE - 128);
        for (Buffer slice : stream) {
            decoder.feed(slice);
            for (byte[][] command = decoder.next(); command != null; command = decoder.next()) {
                command(command, lost);
            }
        }
    }

    private void command(byte[][] command, boolean lost) throws IOException {
        String name = new String(command[0], StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        if (name.equals("select")) {
            select = command;
            selected = false;
        } else if (lost && !NO_WRITES.contains(name)) {
            byte[][] database = select;
            if (!selected && database != null) {
                out.write(RespEncoder.commandBytes(database));
                selected = true;
            }
            out.write(RespEncoder.commandBytes(command));
            writes += FRAMES.contains(name) ? 0 : 1;
        }
    }
}
