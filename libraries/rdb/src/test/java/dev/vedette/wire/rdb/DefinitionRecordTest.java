package dev.vedette.wire.rdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DefinitionRecordTest {

    private static final int SEEDS = 300;

    private static List<byte[][]> commands(Random random) {
        List<byte[][]> commands = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            byte[][] command = new byte[1 + random.nextInt(6)][];
            Arrays.setAll(command, _ -> argument(random));
            commands.add(command);
        }
        return commands;
    }

    /** Covers the plain, integer and compressed encodings of a string. */
    private static byte[] argument(Random random) {
        byte[] noise = new byte[random.nextInt(20)];
        random.nextBytes(noise);
        return switch (random.nextInt(3)) {
            case 0 -> noise;
            case 1 -> Integer.toString(random.nextInt(100_000)).getBytes(StandardCharsets.US_ASCII);
            default -> new byte[random.nextInt(200)];
        };
    }

    /** Returns the record without its opcode. */
    private static byte[] encode(List<byte[][]> commands) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter out = new RdbWriter(bytes::write, true, true);
        out.header(RdbVersion.BASELINE);
        DefinitionRecord.write(out, commands);
        out.end();
        int headerBytes = RdbVersion.BASELINE.header().length();
        int end = bytes.size() - 1 - Long.BYTES;
        return Arrays.copyOfRange(bytes.toByteArray(), Math.min(headerBytes + 1, end), end);
    }

    private static List<byte[][]> read(byte[] bytes) throws IOException {
        RdbInput in = new RdbInput((array, offset, length) -> -1, false, bytes, bytes.length);
        ModuleRecord.readHeader(in);
        return DefinitionRecord.read(in);
    }

    @Test
    void withoutDefinitionsNothingIsWritten() throws IOException {
        assertEquals(0, encode(List.of()).length);
    }

    @Test
    void commandsSurviveARoundTripAndOtherReadersCanSkipThem() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<byte[][]> commands = commands(new Random(seed));
            byte[] bytes = encode(commands);
            assertArrayEquals(commands.toArray(), read(bytes).toArray(), "seed " + seed);

            RdbInput in = new RdbInput((array, offset, length) -> -1, false, bytes, bytes.length);
            ModuleRecord skipped = ModuleRecord.read(ModuleRecord.readHeader(in), in);
            assertEquals(DefinitionRecord.TYPE_NAME, skipped.typeName(), "seed " + seed);
            assertEquals(bytes.length, in.position(), "seed " + seed);
        }
    }

    @Test
    void aTruncatedRecordIsRefused() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] bytes = encode(commands(random));
            byte[] truncated = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            assertThrows(RdbFormatException.class, () -> read(truncated), "seed " + seed);
        }
    }

    @Test
    void aDamagedRecordIsRefusedOrYieldsWholeCommands() throws IOException {
        for (int seed = 0; seed < 10 * SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] bytes = encode(commands(random));
            bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? random.nextInt() : 0x80);
            try {
                assertTrue(read(bytes).stream().allMatch(command -> command.length > 0), "seed " + seed);
            } catch (RdbFormatException refused) {
                assertTrue(refused.offset() <= bytes.length, "seed " + seed);
            } catch (RuntimeException bug) {
                throw new AssertionError("seed " + seed, bug);
            }
        }
    }
}
