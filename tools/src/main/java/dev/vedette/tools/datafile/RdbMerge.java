package dev.vedette.tools.datafile;

import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Joins the snapshots of a cluster's shards into one RDB file, which has no replication position. */
public final class RdbMerge {
    private static final int HEADER_BYTES = 9;
    private static final byte END = (byte) 0xFF;

    private RdbMerge() {}

    /**
     * Writes, fsyncs and verifies the file, and deletes each snapshot once it is copied. A library that differs between shards keeps its first version.
     *
     * @param shards each snapshot with the slots that its shard owns. Its other keys are left from a migration
     */
    public static VerifiedRdb write(SequencedMap<Path, SlotSet> shards, UnaryOperator<String> libraryName, Path merged)
            throws IOException {
        Set<String> libraries = new HashSet<>();
        String newestHeader = "";
        long contentBytes;
        PrivateFiles.createFile(merged);
        try (FileChannel output = FileChannel.open(merged, StandardOpenOption.WRITE)) {
            output.position(HEADER_BYTES);
            for (Map.Entry<Path, SlotSet> shard : shards.entrySet()) {
                try (FileChannel input = FileChannel.open(shard.getKey())) {
                    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
                    input.read(header, 0);
                    newestHeader = Collections.max(List.of(newestHeader, ByteText.of(header.array())));
                    RdbExcerpt.ofShard(
                                    shard.getValue(),
                                    code -> libraries.add(libraryName.apply(code)),
                                    shard.equals(shards.firstEntry()))
                            .appendRecords(input, HEADER_BYTES, output);
                }
                Files.delete(shard.getKey());
            }
            DurableFiles.write(output, ByteBuffer.wrap(new byte[] {END}));
            contentBytes = output.position();
            DurableFiles.write(output.position(0), ByteBuffer.wrap(ByteText.bytes(newestHeader)));
        }
        VerifiedRdb.storeChecksum(merged, contentBytes);
        Fsync.path(merged);
        return RdbScan.read(merged, false);
    }
}
