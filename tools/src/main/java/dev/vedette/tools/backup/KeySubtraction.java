package dev.vedette.tools.backup;

import com.dynatrace.hash4j.hashing.Hashing;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * Finds the actual keys that are not among the expected ones. It partitions both by hash into temporary files, and holds the
 * hashes of one partition in memory. Add all expected keys first.
 */
final class KeySubtraction implements Closeable {

    static final int PARTITION_KEYS = 250_000;

    /** A file with the hashes of expected keys, followed by actual keys. */
    private static final class Partition {
        final Path file;
        final DataOutputStream out;
        int expected;
        long actual;

        Partition(Path file) throws IOException {
            this.file = file;
            this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
        }
    }

    private final List<Partition> partitions = new ArrayList<>();

    KeySubtraction(Staging staging, long expectedKeys) throws IOException {
        for (long i = 0; i <= expectedKeys / PARTITION_KEYS; i++) {
            partitions.add(new Partition(staging.file("keys-" + i)));
        }
    }

    void addExpected(byte[] key, int database) throws ToolException {
        long hash = hash(key, database);
        Partition partition = partitionOf(hash);
        try {
            partition.out.writeLong(hash);
            partition.expected++;
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    void addActual(byte[] key, int database) throws ToolException {
        Partition partition = partitionOf(hash(key, database));
        try {
            partition.out.writeInt(database);
            partition.out.writeInt(key.length);
            partition.out.write(key);
            partition.actual++;
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    static ToolException failed(IOException cause) {
        return ToolException.failed("cannot store key names for the comparison in TMPDIR", cause);
    }

    /** Passes each unexpected key and its database to the receiver. */
    void forEachUnexpected(ObjIntConsumer<byte[]> receiver) throws IOException {
        for (Partition partition : partitions) {
            partition.out.flush();
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Files.newInputStream(partition.file)))) {
                long[] hashes = new long[partition.expected];
                for (int i = 0; i < hashes.length; i++) {
                    hashes[i] = in.readLong();
                }
                Arrays.sort(hashes);
                for (long i = 0; i < partition.actual; i++) {
                    int database = in.readInt();
                    byte[] key = in.readNBytes(in.readInt());
                    if (Arrays.binarySearch(hashes, hash(key, database)) < 0) {
                        receiver.accept(key, database);
                    }
                }
            }
        }
    }

    private Partition partitionOf(long hash) {
        return partitions.get(Math.floorMod(hash, partitions.size()));
    }

    private static long hash(byte[] key, int database) {
        return Hashing.komihash5_0().hashBytesToLong(key) + database;
    }

    @Override
    public void close() throws IOException {
        for (Partition partition : partitions) {
            partition.out.close();
        }
    }
}
