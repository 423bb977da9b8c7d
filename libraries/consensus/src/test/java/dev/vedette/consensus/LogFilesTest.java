package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.file.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An open segment before the last one. The acknowledged index is outdated, as after a power loss, and so reveals nothing. */
class LogFilesTest {

    @TempDir
    Path directory;

    private Path segment(String name, int first, int last) throws IOException {
        Path file = directory.resolve(name);
        try (var out = new SegmentedRaftLogOutputStream(file.toFile(), false, 4096, 1024, ByteBuffer.allocate(1024))) {
            for (int index = first; index <= last; index++) {
                out.write(LogEntryProto.newBuilder().setTerm(1).setIndex(index).build());
            }
        }
        return file;
    }

    private LogFiles read() throws IOException {
        return new LogFiles(directory, -1, -1);
    }

    @Test
    void oneThatAFailedTruncationLeftBlankIsDeleted() throws IOException {
        List<Path> kept = List.of(segment("log_0-2", 0, 2), segment("log_inprogress_3", 3, 4));
        Files.createFile(directory.resolve("log_inprogress_2"));

        read().repair();

        assertEquals(kept, Directories.list(directory));
    }

    @Test
    void oneWhoseFirstEntryIsCorruptIsDamageEvenIfOthersCoverItsIndexes() throws IOException {
        segment("log_0-2", 0, 2);
        segment("log_inprogress_3", 3, 4);
        Path corrupt = segment("log_inprogress_2", 2, 2);
        byte[] bytes = Files.readAllBytes(corrupt);
        bytes[bytes.length - 1] ^= 1;
        Files.write(corrupt, bytes);

        assertThrows(DamagedFileException.class, this::read);
    }

    @Test
    void oneThatWasWipedIsDamage() throws IOException {
        segment("log_0-1", 0, 1);
        Files.createFile(directory.resolve("log_inprogress_2"));
        segment("log_inprogress_3", 3, 4);

        assertThrows(DamagedFileException.class, this::read);
    }
}
