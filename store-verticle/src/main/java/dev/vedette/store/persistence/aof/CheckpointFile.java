package dev.vedette.store.persistence.aof;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists every state in which a killed process can leave the last incremental file. The record is overwritten before each
 * append, so after {@code kill -9} the file matches one of its checkpoints, and an edited file matches none.
 *
 * <p>A kill can interrupt a write only between two pages. An append therefore needs one checkpoint for the state before it,
 * one for each page boundary and one for the state after it.
 *
 * <pre>
 *   int   signature of the manifest position that this record extends
 *   int   number of checkpoints
 *   each  long length, int CRC-32C, long start offset, long verbatim-from position
 *   int   CRC-32C of the preceding bytes
 * </pre>
 *
 * <p>The file is allocated once and overwritten in place, so updates need no free disk space. Used by one thread.
 */
final class CheckpointFile implements Closeable {

    /** The smallest page size of the supported platforms; larger sizes are multiples of it. */
    static final int PAGE_BYTES = 4096;

    /** The longest append whose checkpoints fit into one record. */
    static final int APPEND_BYTES_MAX = 64 * PAGE_BYTES;

    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int CHECKPOINT_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private final AofDisk.File file;
    private final ByteBuffer record = ByteBuffer.allocate(PAGE_BYTES);

    private CheckpointFile(AofDisk.File file) {
        this.file = file;
    }

    static String name(String appendFileName) {
        return appendFileName + ".checkpoints";
    }

    /** Opens the file, and allocates it if necessary. An existing record stays valid. */
    static CheckpointFile open(AofDisk disk, String appendFileName) throws IOException {
        AofDisk.File file = disk.open(name(appendFileName), false);
        try {
            file.append(ByteBuffer.allocate((int) Math.max(0, PAGE_BYTES - disk.size(name(appendFileName)))));
        } catch (IOException e) {
            file.close();
            throw e;
        }
        return new CheckpointFile(file);
    }

    /** Returns the checkpoints, oldest first. Returns none if the record is missing, damaged or for another position. */
    static List<Checkpoint> read(AofDisk disk, String appendFileName, int signature) throws IOException {
        String name = name(appendFileName);
        if (!disk.has(name) || disk.size(name) != PAGE_BYTES) {
            return List.of();
        }
        ByteBuffer bytes = ByteBuffer.wrap(disk.read(name));
        int count = bytes.getInt(Integer.BYTES);
        long end = HEADER_BYTES + (long) count * CHECKPOINT_BYTES;
        if (bytes.getInt(0) != signature
                || count < 0
                || end > PAGE_BYTES - Integer.BYTES
                || bytes.getInt((int) end)
                        != Checksum.of(bytes.slice(0, (int) end)).crc()) {
            return List.of();
        }
        List<Checkpoint> checkpoints = new ArrayList<>();
        bytes.position(HEADER_BYTES);
        for (int i = 0; i < count; i++) {
            checkpoints.add(
                    new Checkpoint(new Checksum(bytes.getLong(), bytes.getInt()), bytes.getLong(), bytes.getLong()));
        }
        return checkpoints;
    }

    void write(int signature, List<Checkpoint> checkpoints) throws IOException {
        record.clear().putInt(signature).putInt(checkpoints.size());
        for (Checkpoint checkpoint : checkpoints) {
            record.putLong(checkpoint.length())
                    .putInt(checkpoint.content().crc())
                    .putLong(checkpoint.startOffset())
                    .putLong(checkpoint.verbatimFrom());
        }
        record.putInt(Checksum.of(record.slice(0, record.position())).crc());
        file.overwrite(record.flip());
    }

    AofDisk.File file() {
        return file;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
