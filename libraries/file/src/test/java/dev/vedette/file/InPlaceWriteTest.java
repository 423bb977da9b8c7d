package dev.vedette.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.InPlaceWrite.Step;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InPlaceWriteTest {

    private static final byte[] BEFORE = bytes("port 26379\nsentinel current-epoch 9\nsentinel leader-epoch m 9\n");
    private static final byte[] AFTER = bytes("port 26379\nsentinel current-epoch 10\nsentinel leader-epoch m 10\n");

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the file's contents after a crash at {@code count} bytes. A truncation counts one for each byte removed.
     */
    private static byte[] stoppedAfter(int count, byte[] old, List<Step> steps) {
        byte[] disk = old;
        int left = count;
        for (Step step : steps) {
            switch (step) {
                case Step.Write write -> {
                    int written = Math.min(left, write.bytes().length);
                    disk = Arrays.copyOf(disk, Math.max(disk.length, write.position() + written));
                    System.arraycopy(write.bytes(), 0, disk, write.position(), written);
                    left -= written;
                }
                case Step.Truncate truncate -> {
                    int gone = Math.min(left, disk.length - truncate.size());
                    disk = Arrays.copyOf(disk, disk.length - gone);
                    left -= gone;
                }
            }
            if (left == 0) {
                return disk;
            }
        }
        return disk;
    }

    private static int lengthOf(byte[] old, byte[] next) {
        int length = 0;
        int size = old.length;
        for (Step step : InPlaceWrite.steps(old, next)) {
            switch (step) {
                case Step.Write write -> {
                    length += write.bytes().length;
                    size = Math.max(size, write.position() + write.bytes().length);
                }
                case Step.Truncate truncate -> length += size - truncate.size();
            }
        }
        return length;
    }

    /** Returns true if both have the same lines, ignoring the comment that an incomplete copy can leave behind. */
    private static boolean saysTheSame(byte[] file, byte[] contents) {
        return lines(InPlaceWrite.contents(file)).equals(lines(contents));
    }

    private static List<String> lines(byte[] contents) {
        return text(contents)
                .lines()
                .filter(line -> !InPlaceWrite.REMARK.startsWith(line))
                .toList();
    }

    @Test
    void whereverItStopsTheFileSaysTheOldOrTheNew() {
        int length = lengthOf(BEFORE, AFTER);
        boolean next = false;
        for (int count = 0; count <= length; count++) {
            byte[] disk = stoppedAfter(count, BEFORE, InPlaceWrite.steps(BEFORE, AFTER));
            boolean saysNext = saysTheSame(disk, AFTER);
            assertTrue(saysNext || saysTheSame(disk, BEFORE), "after " + count + " bytes: " + text(disk));
            assertTrue(saysNext || !next, "after " + count + " bytes it forgot what it had saved");
            next = saysNext;
        }
        assertArrayEquals(AFTER, stoppedAfter(length, BEFORE, InPlaceWrite.steps(BEFORE, AFTER)));
    }

    @Test
    void aSecondCrashWhileTheFirstIsMendedLosesNothing() {
        SplittableRandom random = new SplittableRandom(19);
        for (int round = 0; round < 20_000; round++) {
            byte[] first = anyLines(random);
            byte[] second = anyLines(random);
            byte[] third = anyLines(random);
            byte[] disk =
                    stoppedAfter(random.nextInt(lengthOf(first, second) + 1), first, InPlaceWrite.steps(first, second));
            byte[] survived = InPlaceWrite.contents(disk);
            assertTrue(saysTheSame(disk, first) || saysTheSame(disk, second), "round " + round);
            byte[] again =
                    stoppedAfter(random.nextInt(lengthOf(disk, third) + 1), disk, InPlaceWrite.steps(disk, third));
            assertTrue(saysTheSame(again, survived) || saysTheSame(again, third), "round " + round);
        }
    }

    private static byte[] anyLines(SplittableRandom random) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        int length = random.nextInt(60);
        for (int i = 0; i < length; i++) {
            lines.write("\n#ab\r \u00e9\0".charAt(random.nextInt(8)));
        }
        return lines.toByteArray();
    }

    @Test
    void afterwardsTheFileHoldsTheNewBytesAndNothingElse(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("sentinel.conf"), BEFORE);
        InPlaceWrite.write(file, BEFORE, AFTER);
        assertEquals(text(AFTER), text(Files.readAllBytes(file)));
        InPlaceWrite.write(file, AFTER, new byte[0]);
        assertEquals(0, Files.size(file));
    }
}
