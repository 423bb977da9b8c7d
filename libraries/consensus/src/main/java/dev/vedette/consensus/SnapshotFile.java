package dev.vedette.consensus;

import dev.vedette.file.AtomicFile;
import dev.vedette.topology.ClusterMap;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
        AtomicFile.write(file, bytes);
        MD5Hash digest = digest(bytes);
        AtomicFile.write(
                digestFile(file), (digest + " *" + file.getFileName() + "\n").getBytes(StandardCharsets.UTF_8));
        return digest;
    }

    /** Earlier releases left an empty MD5 file on a full disk. */
    static boolean isComplete(Path file) throws IOException {
        return Files.exists(digestFile(file)) && Files.size(digestFile(file)) > 0;
    }

    static void delete(Path file) throws IOException {
        Files.deleteIfExists(digestFile(file));
        Files.delete(file);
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
