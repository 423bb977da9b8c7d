package dev.vedette.system.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.archive.Archive;
import dev.vedette.archive.DirectoryStore;
import dev.vedette.archive.Part;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.TimeMark;
import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a second in which one shard has given up a slot, while another, whose clock is ahead, has not received its keys yet. */
class MovingSlotIT {
    private static final String REPLID = "1".repeat(40);

    /** Has the key "b", but not "a". */
    private static final SlotSet MOVING = SlotSet.of(0, 4000);

    /** Later than the creation of the snapshots. */
    private final long start = Instant.now().getEpochSecond() + 3600;

    private final Path root;
    private final Archive archive;

    MovingSlotIT(@TempDir Path root) throws IOException {
        this.root = root;
        archive = new Archive(new DirectoryStore(Files.createDirectory(root.resolve("archive"))), "0".repeat(40));
    }

    @Test
    void theSlotHasAllItsKeysAndNoLaterWrite() throws IOException {
        try (Deployment deployment = InProcess.deployment(root)) {
            Node server = deployment.startServer();
            TestClient.text(server.port(), "SAVE");
            SlotSet rest = SlotSet.ALL.minus(MOVING);
            Shard source = new Shard("a".repeat(40), server.file("dump.rdb"));
            source.add(0, 0, 1, SlotSet.ALL, SlotSet.EMPTY, "MSET a stays b moved");
            source.add(0, 1, 2, rest, SlotSet.EMPTY, "DEL b");
            Shard target = new Shard("b".repeat(40), server.file("dump.rdb"));
            target.add(0, 1, 1, SlotSet.EMPTY, MOVING, "PING");
            target.add(1, 1, 1, SlotSet.EMPTY, MOVING, "SET b moved");
            target.add(1, 2, 2, MOVING, SlotSet.EMPTY, "SET b later");

            Program.bin("vedette", "restore", "archive", "--until", start, "-p", server.port(), "--allow-memory-only")
                    .in(root)
                    .output();

            assertEquals("stays", TestClient.text(server.port(), "GET", "a"));
            assertEquals("moved", TestClient.text(server.port(), "GET", "b"));
        }
    }

    private final class Shard {
        private final String id;
        private long offset;

        Shard(String id, Path snapshot) throws IOException {
            this.id = id;
            put(new Part.Snapshot(start, REPLID, 0, Archive.crcOf(snapshot)), snapshot);
        }

        /** Adds a segment with one command. Its times are seconds after the start. */
        void add(int since, int until, long mapVersion, SlotSet slots, SlotSet importing, String command)
                throws IOException {
            TimeMark mark = new TimeMark(1000 * (start + since), mapVersion, slots, importing, 0);
            Buffer stream =
                    RespEncoder.command("PING", mark.text()).appendBuffer(RespEncoder.command(command.split(" ", -1)));
            Path file = Files.write(root.resolve("segment"), stream.getBytes());
            String parent = offset == 0 ? Part.Segment.FIRST : REPLID;
            long end = offset + stream.length();
            int count = slots.plus(importing).size();
            put(
                    new Part.Segment(
                            start + until,
                            start + since,
                            parent,
                            offset,
                            REPLID,
                            end,
                            count,
                            Archive.crcOf(file),
                            List.of()),
                    file);
            offset = end;
        }

        private void put(Part part, Path file) throws IOException {
            archive.store().put(archive.nameOf(id, part), file);
        }
    }
}
