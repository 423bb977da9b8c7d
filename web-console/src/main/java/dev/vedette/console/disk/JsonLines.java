package dev.vedette.console.disk;

import dev.vedette.file.PrivateFiles;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * A file with one JSON object per line. A line torn by a crash or a full disk does not affect other lines. All methods
 * block.
 */
public record JsonLines(Path path) {

    /**
     * Appends a line. Reopens the file each time, so it can be rotated by renaming. After a failure the line is removed, if the
     * disk allows that.
     *
     * @param sync whether to wait until the line is on disk
     */
    public void append(JsonObject entry, boolean sync) throws IOException {
        PrivateFiles.createFile(path);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long end = file.size();
            ByteBuffer last = ByteBuffer.allocate(1);
            boolean torn = end > 0 && file.read(last, end - 1) == 1 && last.get(0) != '\n';
            ByteBuffer line = StandardCharsets.UTF_8.encode((torn ? "\n" : "") + entry.encode() + "\n");
            try {
                while (line.hasRemaining()) {
                    file.write(line, end + line.position());
                }
                if (sync) {
                    file.force(false);
                }
            } catch (IOException failure) {
                try {
                    file.truncate(end);
                } catch (IOException alsoFailed) {
                    failure.addSuppressed(alsoFailed);
                }
                throw failure;
            }
        }
    }

    /**
     * Passes the entries in the last {@code bytesMax} bytes to the reader, oldest first.
     *
     * @param reader may throw to reject a malformed entry
     * @return the number of damaged lines that were skipped
     */
    public int read(long bytesMax, Consumer<JsonObject> reader) throws IOException {
        if (!Files.isRegularFile(path)) {
            return 0;
        }
        PrivateFiles.restrict(path);
        int damaged = 0;
        try (InputStream in = Files.newInputStream(path);
                BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            long excess = Files.size(path) - bytesMax;
            if (excess > 0) {
                in.skipNBytes(excess - 1);
                lines.readLine();
            }
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                try {
                    reader.accept(new JsonObject(line));
                } catch (RuntimeException malformed) {
                    damaged++;
                }
            }
        }
        return damaged;
    }
}
