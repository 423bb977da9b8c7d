package dev.vedette.consensus;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.Directories;
import dev.vedette.file.PrivateFiles;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapJson;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/**
 * A member's directory: {@code voter.json} with its id and its group's founding, and one subdirectory with the group's
 * Raft files. The id is valid only together with those files. All methods block.
 */
final class VoterDirectory {

    private static final String KEPT_PREFIX = "damaged-";
    private static final String VOTER_FILE = "voter.json";

    /**
     * The contents of {@code voter.json}.
     *
     * @param founding null for a spare
     */
    record Stored(String id, @Nullable Founding founding) {

        static Stored newSpare() {
            return new Stored(UUID.randomUUID().toString().replace("-", ""), null);
        }
    }

    private record Contents(int format, String id, String founding, long crc32) {}

    private final Path path;
    private final Path file;

    VoterDirectory(Path path) {
        this.path = path.toAbsolutePath();
        this.file = this.path.resolve(VOTER_FILE);
    }

    Path path() {
        return path;
    }

    /** Reads {@code voter.json}, or creates it with a new id in an empty directory. */
    Stored load() throws IOException {
        PrivateFiles.restrict(path);
        if (!Files.exists(file)) {
            if (!groupDirectories().isEmpty()) {
                throw new DamagedFileException(file, "it is missing");
            }
            Stored spare = Stored.newSpare();
            save(spare);
            return spare;
        }
        byte[] bytes = new ConfigurationFile(file).read();
        try {
            Contents read = Payloads.read(Buffer.buffer(bytes), Contents.class);
            if (read.crc32 != checksum(read.id, read.founding)) {
                throw new DamagedFileException(file, "checksum mismatch");
            }
            return new Stored(read.id, read.founding.isEmpty() ? null : MapJson.read(read.founding, Founding.class));
        } catch (RuntimeException malformed) {
            throw new DamagedFileException(file, "it cannot be parsed");
        }
    }

    void save(Stored stored) throws IOException {
        PrivateFiles.createDirectories(path);
        Founding group = stored.founding();
        String founding = group == null ? "" : MapJson.write(group);
        Contents contents = new Contents(1, stored.id(), founding, checksum(stored.id(), founding));
        new ConfigurationFile(file).write(Payloads.write(contents).getBytes());
    }

    private static long checksum(String id, String founding) {
        CRC32 crc = new CRC32();
        crc.update(Buffer.buffer(id + founding).getBytes());
        return crc.getValue();
    }

    /** Deletes all Raft files. {@code voter.json} must already describe a spare. */
    void deleteGroups() throws IOException {
        for (Path group : groupDirectories()) {
            FileUtils.deleteFully(group);
        }
    }

    /** Moves {@code voter.json} and all Raft files into a new subdirectory. */
    void setAside() throws IOException {
        PrivateFiles.createDirectories(path);
        Path kept = Files.createTempDirectory(path, KEPT_PREFIX);
        if (Files.exists(file)) {
            Files.move(file, kept.resolve(VOTER_FILE));
        }
        for (Path group : groupDirectories()) {
            Files.move(group, kept.resolve(path.relativize(group)));
        }
    }

    private List<Path> groupDirectories() throws IOException {
        return Directories.list(path).stream()
                .filter(entry -> String.valueOf(entry.getFileName()).matches("[0-9a-f-]{36}"))
                .toList();
    }
}
