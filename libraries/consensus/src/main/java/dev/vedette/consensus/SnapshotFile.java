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
        byte[] bytes = Payloads.write(map).getBytes();
        new ConfigurationFile(file).write(bytes);
        MD5Hash digest = digest(bytes);
        MD5FileUtil.saveMD5File(file.toFile(), digest);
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
        if (!digest(bytes).equals(expected)) {
            throw new DamagedFileException(file, "checksum mismatch");
        }
        return Payloads.read(Buffer.buffer(bytes), ClusterMap.class);
    }

    /** Ratis's own method memory-maps the file, which Windows then cannot delete until a GC unmaps it. */
    private static MD5Hash digest(byte[] bytes) {
        return MD5Hash.newInstance(MD5FileUtil.newMD5().digest(bytes));
    }

    private static Path digestFile(Path file) {
        return MD5FileUtil.getDigestFileForFile(file.toFile()).toPath();
    }
}
