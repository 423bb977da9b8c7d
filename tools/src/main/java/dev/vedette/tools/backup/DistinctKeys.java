package dev.vedette.tools.backup;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.Crc64;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Removes the duplicates that SCAN returns. It partitions the keys by hash into files, and holds one partition in memory. */
final class DistinctKeys implements Closeable {

    private static final int PARTITION_KEYS = 100_000;

    private final Staging staging;
    private final List<DataOutputStream> partitions = new ArrayList<>();

    DistinctKeys(Path directory, long expectedKeys) throws IOException {
        staging = Staging.in(directory, "scan");
        for (int i = 0; i <= expectedKeys / PARTITION_KEYS; i++) {
            partitions.add(
                    new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(staging.file("keys-" + i)))));
        }
    }

    void add(byte[] key) throws IOException {
        DataOutputStream partition =
                partitions.get(Math.floorMod(Crc64.update(0, key, 0, key.length), partitions.size()));
        partition.writeInt(key.length);
        partition.write(key);
    }

    boolean hasPartitions() {
        return !partitions.isEmpty();
    }

    /** Removes a partition and returns its keys, with one byte per char. No key may be added afterwards. */
    Set<String> takePartition() throws IOException {
        partitions.removeLast().close();
        Set<String> keys = new HashSet<>();
        try (DataInputStream in = new DataInputStream(
                new BufferedInputStream(Files.newInputStream(staging.file("keys-" + partitions.size()))))) {
            while (in.available() > 0) {
                keys.add(ByteText.of(in.readNBytes(in.readInt())));
            }
        }
        return keys;
    }

    @Override
    public void close() throws IOException {
        try (staging) {
            for (DataOutputStream partition : partitions) {
                partition.close();
            }
        }
    }
}
