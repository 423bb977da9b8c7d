package dev.vedette.tools.backup;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.resp.RespEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds data files. Their contents are strings with one byte in each char. */
final class Samples {

    static final String REPLICATION_ID = "0123456789".repeat(4);
    static final String BASE = "appendonly.aof.1.base.rdb";
    static final String MANIFEST = "appendonly.aof.manifest";

    private Samples() {}

    /** An RDB file with a replication position; each key is its own value. */
    static String rdb(long createdSeconds, String... keys) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter writer = new RdbWriter(bytes::write, true, true);
        writer.header();
        writer.aux("ctime", createdSeconds);
        writer.aux("repl-stream-db", 0);
        writer.aux("repl-id", REPLICATION_ID);
        writer.aux("repl-offset", 1234);
        writer.aux("aof-base", 0);
        writer.selectDb(0);
        for (String key : keys) {
            byte[] name = ByteText.bytes(key);
            writer.string(name, 0, name.length, name, 0, name.length);
        }
        writer.end();
        writer.flush();
        return ByteText.of(bytes.toByteArray());
    }

    static String command(String... arguments) {
        return RespEncoder.command(arguments).toString(StandardCharsets.ISO_8859_1);
    }

    static String increment(int number) {
        return "appendonly.aof." + number + ".incr.aof";
    }

    /** Writes an AOF directory whose manifest has a replication position and an unknown field. */
    static Path aof(Path directory, String base, String... increments) throws IOException {
        write(directory.resolve(BASE), base);
        StringBuilder manifest = new StringBuilder("file " + BASE + " seq 1 type b\n");
        for (int i = 1; i <= increments.length; i++) {
            write(directory.resolve(increment(i)), increments[i - 1]);
            manifest.append("file %s seq %d type i startoffset 7 replid %s future field\n"
                    .formatted(increment(i), i, REPLICATION_ID));
        }
        write(directory.resolve(MANIFEST), manifest.toString());
        return directory;
    }

    static Path write(Path file, String content) throws IOException {
        Files.createDirectories(DurableFiles.parent(file));
        return Files.write(file, ByteText.bytes(content));
    }

    static String read(Path file) throws IOException {
        return ByteText.of(Files.readAllBytes(file));
    }

    /** The contents of all files below a directory, by relative path. */
    static Map<String, String> contents(Path directory) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(directory.relativize(file).toString(), read(file));
            }
        }
        return contents;
    }

    /** The only entry of a directory whose name contains the text. */
    static Path entry(Path directory, String text) throws IOException {
        return DurableFiles.list(directory).stream()
                .filter(path -> DurableFiles.name(path).contains(text))
                .reduce((first, second) -> {
                    throw new AssertionError("found both " + first + " and " + second);
                })
                .orElseThrow(() -> new AssertionError("no " + text + " in " + directory));
    }
}
