package dev.vedette.tools.datafile;

import static dev.vedette.tools.fixture.Samples.command;
import static dev.vedette.tools.fixture.Samples.read;
import static dev.vedette.tools.fixture.Samples.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.tools.fixture.Run;
import dev.vedette.tools.fixture.Samples;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import java.nio.file.Path;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seeded property tests of the verification and repair of randomly damaged files. */
class DamageTest {

    private Path directory;
    private ServerDirectives config;

    @BeforeEach
    void setUp(@TempDir Path temporary) {
        directory = temporary;
        config = ServerEngine.get().defaults(temporary);
    }

    /** A random AOF, with the offsets at which it is outside any command and transaction. */
    private record Aof(String content, TreeSet<Integer> boundaries) {

        static Aof of(Random random) {
            StringBuilder content = new StringBuilder();
            TreeSet<Integer> boundaries = new TreeSet<>();
            boundaries.add(0);
            for (int i = 1 + random.nextInt(20); i > 0; i--) {
                switch (random.nextInt(6)) {
                    case 0 ->
                        content.append("#TS:").append(1000 + content.length()).append("\r\n");
                    case 1 -> content.append("#future annotation\r\n");
                    case 2 ->
                        content.append(command("MULTI"))
                                .append(set(random))
                                .append(random.nextBoolean() ? "#TS:5000\r\n" : "")
                                .append(set(random))
                                .append(command("exec"));
                    default -> content.append(set(random));
                }
                boundaries.add(content.length());
            }
            return new Aof(content.toString(), boundaries);
        }

        /** Some values look like commands, and some exceed the reader's buffer. */
        private static String set(Random random) {
            String piece = random.nextBoolean() ? "v" : command("EXEC");
            return command("SET", "k", piece.repeat(random.nextInt(30) == 0 ? 30_000 : random.nextInt(4)));
        }

        long boundaryAtOrBefore(int offset) {
            return boundaries.headSet(offset, true).last();
        }
    }

    private FileReport verify(Path file) throws Exception {
        return Verification.of(DataFiles.of(file), config, new Timeline(Timeline.END))
                .getFirst();
    }

    @Test
    void aTruncatedAofIsUsableUpToItsLastCompleteTransaction() throws Exception {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            Aof aof = Aof.of(random);
            int length = random.nextInt(aof.content().length() + 1);
            FileReport report =
                    verify(write(directory.resolve("a.aof"), aof.content().substring(0, length)));
            assertEquals(aof.boundaryAtOrBefore(length), report.usableBytes(), "seed " + seed);
            assertEquals(aof.boundaries().contains(length), report.damage() == null, "seed " + seed);
        }
    }

    @Test
    void garbageNeverCostsTheCommandsBeforeIt() throws Exception {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            Aof aof = Aof.of(random);
            int offset = random.nextInt(aof.content().length());
            String damaged = overwrite(aof.content(), offset, 1 + random.nextInt(8), random);
            FileReport report = verify(write(directory.resolve("a.aof"), damaged));
            assertTrue(report.usableBytes() >= aof.boundaryAtOrBefore(offset), "seed " + seed);
            Path prefix = write(directory.resolve("b.aof"), damaged.substring(0, (int) report.usableBytes()));
            assertNull(verify(prefix).damage(), "seed " + seed);
        }
    }

    @Test
    void aRepairEndsAtABoundaryAndKeepsEveryByte() throws Exception {
        for (int seed = 0; seed < 25; seed++) {
            Random random = new Random(seed);
            Aof aof = Aof.of(random);
            int length = random.nextInt(aof.content().length() + 1);
            String torn = aof.content().substring(0, length) + "\0".repeat(1 + random.nextInt(5000));
            Path copy = Samples.aof(directory.resolve("seed" + seed), Samples.rdb(1, "a"), torn);
            Run.check("--fix", copy).expect(0, "REPAIRED");
            String kept = read(copy.resolve(Samples.increment(1)));
            assertEquals(aof.boundaryAtOrBefore(length), kept.length(), "seed " + seed);
            assertEquals(torn, kept + read(Samples.entry(copy, ".removed-")), "seed " + seed);
        }
    }

    @Test
    void everyTruncationAndBitFlipOfABackupIsDetected() throws Exception {
        String backup = Samples.rdb(1_700_000_000, "first", "second", "x".repeat(100), "12345");
        assertNull(verify(write(directory.resolve("b.rdb"), backup)).damage());
        for (int offset = 0; offset < backup.length(); offset++) {
            assertNotNull(damageOf(backup.substring(0, offset)), "truncated at " + offset);
            for (int bit = 0; bit < 8; bit++) {
                StringBuilder flipped = new StringBuilder(backup);
                flipped.setCharAt(offset, (char) (backup.charAt(offset) ^ (1 << bit)));
                // Version 1 has no checksum, so the server loads that file, and its data is intact.
                assertEquals(
                        flipped.toString().startsWith("REDIS0001"),
                        damageOf(flipped.toString()) == null,
                        "bit " + bit + " at " + offset);
            }
        }
    }

    @Test
    void overwrittenRangesOfABackupAreDetected() throws Exception {
        String backup =
                Samples.rdb(1, IntStream.range(0, 300).mapToObj(i -> "key:" + i).toArray(String[]::new));
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            String damaged = overwrite(backup, random.nextInt(backup.length()), 1 + random.nextInt(64), random);
            assertEquals(damaged.equals(backup), damageOf(damaged) == null, "seed " + seed);
        }
    }

    private FileReport.@Nullable Damage damageOf(String backup) throws Exception {
        return verify(write(directory.resolve("b.rdb"), backup)).damage();
    }

    private static String overwrite(String content, int offset, int count, Random random) {
        StringBuilder damaged = new StringBuilder(content);
        for (int i = offset; i < Math.min(content.length(), offset + count); i++) {
            damaged.setCharAt(i, (char) random.nextInt(256));
        }
        return damaged.toString();
    }
}
