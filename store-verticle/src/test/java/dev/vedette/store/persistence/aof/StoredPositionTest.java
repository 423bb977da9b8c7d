package dev.vedette.store.persistence.aof;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.net.HostPort;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored replication position is accepted after any kill, and after no edit. */
class StoredPositionTest {

    private static final Logger QUIET = Logger.getLogger("stored-position");
    private static final System.Logger LOG = System.getLogger(QUIET.getName());
    private static final String NAME = "a.aof";
    private static final long START = 1000;
    private static final AofHistory HISTORY = new AofHistory("id", false, List.of(new HostPort("replica", 6379)));

    @TempDir
    Path directory;

    private final Random random = new Random(1);

    @SuppressWarnings("NullAway.Init")
    private AofFiles files;

    @BeforeEach
    void createAof() throws IOException {
        QUIET.setLevel(Level.OFF);
        files = new AofFiles(new DirectoryDisk(directory), NAME, LOG);
        files.rotate(1, new byte[0], true, HISTORY, START);
        byte[] base = bytes(300);
        Files.write(directory.resolve("temp"), base);
        files.install(1, "temp", Checksum.of(ByteBuffer.wrap(base)).crc(), false);
    }

    @AfterEach
    void closeAof() throws IOException {
        files.suspend();
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private Path increment() {
        return directory.resolve(NAME + ".1.incr.aof");
    }

    private void append(int count) throws IOException {
        files.append(ByteBuffer.wrap(bytes(count)));
    }

    private @Nullable StoredPosition position() throws IOException {
        return StoredFiles.in(directory, NAME, directory.resolve("none"), LOG).position();
    }

    private StoredPosition.@Nullable Point point() throws IOException {
        StoredPosition position = position();
        return position == null ? null : position.point();
    }

    @Test
    void checksumsCombineLikeTheBytes() {
        for (int i = 0; i < 1000; i++) {
            byte[] all = bytes(random.nextInt(1 << random.nextInt(16)));
            int split = random.nextInt(all.length + 1);
            assertEquals(
                    Checksum.of(ByteBuffer.wrap(all)),
                    Checksum.of(ByteBuffer.wrap(all, 0, split))
                            .plus(Checksum.of(ByteBuffer.wrap(all, split, all.length - split))));
        }
    }

    @Test
    void aChangedByteIsNotTakenForAPowerLoss() throws IOException {
        append(5000);
        append(9000);
        Path manifest = directory.resolve(NAME + ".manifest");
        byte[] written = Files.readAllBytes(increment());
        for (int length : List.of(0, 4999, 5000, 8192, 13_999, 14_000, 15_000)) {
            byte[] cut = Arrays.copyOf(written, length);
            Files.write(increment(), cut);
            assertFalse(StoredFiles.areAltered(manifest), "length " + length);
            if (length >= 5000) {
                cut[random.nextInt(5000)] ^= 1;
                Files.write(increment(), cut);
                assertTrue(StoredFiles.areAltered(manifest), "length " + length);
                assertTrue(Objects.requireNonNull(position()).isAltered());
            }
        }
        Files.write(increment(), written);
        Files.write(directory.resolve(NAME + ".1.base.aof"), bytes(300));
        assertTrue(StoredFiles.areAltered(manifest));
    }

    @Test
    void aKillAtAnyPageOfAnAppendKeepsThePosition() throws IOException {
        append(5000);
        append(CheckpointFile.APPEND_BYTES_MAX);
        byte[] all = Files.readAllBytes(increment());
        for (int page = 1; page <= all.length / CheckpointFile.PAGE_BYTES + 1; page++) {
            int length = Math.clamp((long) page * CheckpointFile.PAGE_BYTES, 5000, all.length);
            Files.write(increment(), Arrays.copyOf(all, length));
            assertEquals(new StoredPosition.Point("id", START + length, false, length), point());
        }
    }

    @Test
    void localWritesAndAnnotationsDoNotMoveTheOffset() throws IOException {
        append(100);
        files.setHistory(new AofHistory("id", true, List.of()));
        files.appendMixed(List.of(ByteBuffer.wrap(bytes(70))), 20);
        append(5);
        assertEquals(new StoredPosition.Point("id", START + 125, true, 5), point());
        files.close();
        assertEquals(new StoredPosition.Point("id", START + 125, true, 5), point());
    }

    @Test
    void anyEditOfTheDataGivesUpThePosition() throws IOException {
        append(3000);
        append(10);
        for (boolean closed : new boolean[] {false, true}) {
            if (closed) {
                files.close();
            }
            for (Path file : List.of(increment(), directory.resolve(NAME + ".1.base.aof"))) {
                byte[] original = Files.readAllBytes(file);
                for (int i = 0; i < 100; i++) {
                    Files.write(file, edited(original));
                    assertNull(point(), "edit " + i + " of " + file);
                }
                Files.write(file, original);
            }
            assertNotNull(point());
        }
    }

    private byte[] edited(byte[] original) {
        int at = random.nextInt(1, original.length - 20);
        byte[] copy = original.clone();
        switch (random.nextInt(4)) {
            case 0 -> copy[at] ^= (byte) random.nextInt(1, 256);
            case 1 -> copy = Arrays.copyOf(copy, at);
            case 2 -> copy = Arrays.copyOf(copy, copy.length + at);
            default -> {
                System.arraycopy(copy, at + 10, copy, at, copy.length - at - 10);
                copy = Arrays.copyOf(copy, copy.length - 10);
            }
        }
        return copy;
    }

    @Test
    void damagedMetadataNeverYieldsAnotherPosition() throws IOException {
        append(3000);
        StoredPosition.Point right = point();
        for (String name : List.of(NAME + ".manifest", CheckpointFile.name(NAME))) {
            byte[] original = Files.readAllBytes(directory.resolve(name));
            for (int i = 0; i < 500; i++) {
                byte[] damaged = original.clone();
                damaged[random.nextInt(Math.min(200, damaged.length))] ^= (byte) (1 << random.nextInt(7));
                Files.write(directory.resolve(name), damaged);
                try {
                    assertEquals(right, Objects.requireNonNullElse(point(), right), name + ", round " + i);
                } catch (IOException refused) {
                    assertEquals(NAME + ".manifest", name, refused.toString());
                }
            }
            Files.write(directory.resolve(name), original);
        }
    }

    @Test
    void aReplicasTailMustReproduceWhatWasWritten() throws IOException {
        append(100);
        append(100);
        append(100);
        byte[] stream = Files.readAllBytes(increment());
        for (int kept : new int[] {30, 250}) {
            Files.write(increment(), Arrays.copyOf(stream, kept));
            StoredPosition position = Objects.requireNonNull(position());
            int from = (int) (Objects.requireNonNull(position.tailRequest()).offset() - START);
            byte[] tail = Arrays.copyOfRange(stream, from, stream.length);
            tail[5]++;
            assertNull(position.verifyTail(tail));
            assertNull(position.point());
            tail[5]--;
            assertArrayEquals(Arrays.copyOfRange(stream, kept, stream.length), position.verifyTail(tail));
            assertNotNull(position.point());
        }
    }

    @Test
    void neitherACopyNorACleanShutdownRequestsATail() throws IOException {
        append(100);
        assertNotNull(Objects.requireNonNull(position()).tailRequest());
        Path original = Files.move(increment(), directory.resolve("original"));
        Files.copy(original, increment());
        assertNull(Objects.requireNonNull(position()).tailRequest());
        Files.move(original, increment(), StandardCopyOption.REPLACE_EXISTING);
        files.close();
        assertNull(Objects.requireNonNull(position()).tailRequest());
    }
}
