package dev.vedette.store.persistence.aof;

import dev.vedette.syntax.ByteText;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replication position stored on the manifest line of the last incremental file:
 *
 * <pre>
 *   replid ID checkpoint LENGTH:CRC:START:VERBATIM signature CRC [local yes] [replicas HOST:PORT,... fileid ID]
 * </pre>
 *
 * <p>A position is only a claim. {@link StoredPosition} verifies it against the files before it is used.
 *
 * @param checkpoint state of the last incremental file when the manifest was written
 * @param signature CRC-32C over the history, the checkpoint and the content of all earlier files
 * @param fileId identifies the incremental file on its file system, to distinguish it from a copy; empty without replicas
 *     or inodes
 */
record Position(AofHistory history, Checkpoint checkpoint, int signature, String fileId) {

    /** @param earlier checksum of the base and all incremental files but the last, concatenated */
    static Position signed(AofHistory history, Checkpoint checkpoint, Checksum earlier, String fileId) {
        String claim = history.replid() + " " + history.localWrites() + " " + text(checkpoint);
        Checksum all = earlier.plus(Checksum.of(ByteBuffer.wrap(ByteText.bytes(claim))));
        return new Position(history, checkpoint, all.crc(), fileId);
    }

    /** Returns whether this position was signed for earlier files with the given content. */
    boolean follows(Checksum earlier) {
        return signed(history, checkpoint, earlier, fileId).signature == signature;
    }

    /** Returns the manifest fields, with a leading space. */
    String text() {
        String replicas = ReplicaList.join(history.replicas());
        return " replid " + history.replid() + " checkpoint " + text(checkpoint) + " signature "
                + Integer.toHexString(signature)
                + (history.localWrites() ? " local yes" : "")
                + (replicas.isEmpty() ? "" : " replicas " + replicas)
                + (replicas.isEmpty() || fileId.isEmpty() ? "" : " fileid " + fileId);
    }

    private static String text(Checkpoint checkpoint) {
        return checkpoint.length() + ":"
                + Integer.toHexString(checkpoint.content().crc()) + ":" + checkpoint.startOffset() + ":"
                + checkpoint.verbatimFrom();
    }

    /** Parses the fields of a manifest line. Returns null if the position is missing, malformed or has no checksums. */
    static @Nullable Position parse(Map<String, String> fields) {
        String replid = fields.get("replid");
        String[] numbers = fields.getOrDefault("checkpoint", "").split(":");
        if (replid == null || numbers.length != 4) {
            return null;
        }
        try {
            return new Position(
                    new AofHistory(
                            replid,
                            fields.containsKey("local"),
                            ReplicaList.split(fields.getOrDefault("replicas", ""))),
                    new Checkpoint(
                            new Checksum(Long.parseLong(numbers[0]), Integer.parseUnsignedInt(numbers[1], 16)),
                            Long.parseLong(numbers[2]),
                            Long.parseLong(numbers[3])),
                    Integer.parseUnsignedInt(fields.getOrDefault("signature", ""), 16),
                    fields.getOrDefault("fileid", ""));
        } catch (NumberFormatException malformed) {
            return null;
        }
    }
}
