package dev.vedette.consensus;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.Fsync;
import dev.vedette.topology.ClusterMap;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.util.MD5FileUtil;

/** A snapshot: the map as JSON, and the MD5 file that Ratis expects beside it. The MD5 file is written last. */
final class SnapshotFile {

    private SnapshotFile() {}

    /** Writes and fsyncs both files. */
    static MD5Hash write(Path file, ClusterMap map) throws IOException {
        new ConfigurationFile(file).write(Payloads.write(map).getBytes());
        MD5Hash digest = MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        fsync(file);
        return digest;
    }

    static void fsync(Path file) throws IOException {
        Fsync.path(file);
        Fsync.path(digestFile(file));
        Fsync.parentOf(file);
    }

    static boolean isComplete(Path file) {
        return Files.exists(digestFile(file));
    }

    static ClusterMap read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        MD5Hash expected;
        try {
            expected = MD5FileUtil.readStoredMd5ForFile(file.toFile());
        } catch (IOException | RuntimeException malformed) {
            throw new DamagedFileException(digestFile(file), "it cannot be parsed");
        }
        if (!MD5FileUtil.computeMd5ForFile(file.toFile()).equals(expected)) {
            throw new DamagedFileException(file, "checksum mismatch");
        }
        return Payloads.read(Buffer.buffer(bytes), ClusterMap.class);
    }

    private static Path digestFile(Path file) {
        return MD5FileUtil.getDigestFileForFile(file.toFile()).toPath();
    }
}
