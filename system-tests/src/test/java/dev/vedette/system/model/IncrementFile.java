package dev.vedette.system.model;

import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An incremental AOF file, edited in place as text. Only single-command writes are supported.
 *
 * @param content the content when the file was opened, one char per byte
 */
record IncrementFile(Path path, String content) {

    /** Fewer bytes than this never form a complete command. */
    static final int COMMAND_BYTES_MIN = "*1\r\n$4\r\nPING\r\n".length();

    static IncrementFile lastIn(Path aofDirectory) throws IOException {
        String line = Files.readAllLines(aofDirectory.resolve("appendonly.aof.manifest")).stream()
                .filter(entry -> entry.contains(" type i"))
                .toList()
                .getLast();
        Path path = aofDirectory.resolve(line.split(" ", -1)[1]);
        return new IncrementFile(path, ByteText.of(Files.readAllBytes(path)));
    }

    boolean contains(Write marker) {
        return content.contains(encode(marker));
    }

    void truncateAfter(Write marker, int extraBytes) throws IOException {
        int end = content.indexOf(encode(marker)) + encode(marker).length();
        save(content.substring(0, Math.min(content.length(), end + extraBytes)));
    }

    void replace(Write marker, List<Write> replacement) throws IOException {
        save(content.replace(
                encode(marker), replacement.stream().map(IncrementFile::encode).collect(Collectors.joining())));
    }

    void append(Write write) throws IOException {
        save(content + ByteText.of(Client.encode("SELECT " + write.database())) + encode(write));
    }

    private static String encode(Write write) {
        return ByteText.of(Client.encode(write.commands().getFirst()));
    }

    private void save(String text) throws IOException {
        Files.write(path, ByteText.bytes(text));
    }
}
