package dev.vedette.store.command.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.store.command.feed.RequestParser.Found;
import dev.vedette.wire.resp.RespEncoder;
import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the buffering of incomplete commands. */
class RequestParserTest {

    private static final int PART_BYTES = 1 << 20;
    private static final byte[] REFUSAL = {'-'};

    private long roomBytes = Long.MAX_VALUE;
    private int contiguousBytes;
    private final RequestParser parser = new RequestParser(new RequestParser.Limits() {
        @Override
        public long bulkBytesMax() {
            return 512 << 20;
        }

        @Override
        public boolean isUnauthenticated() {
            return false;
        }

        @Override
        public @Nullable String refusal(Args head, long totalBytes, long missingBytes) {
            return totalBytes <= roomBytes ? null : "OOM";
        }

        @Override
        public int contiguousBytesMax() {
            return contiguousBytes > 0 ? contiguousBytes : RequestParser.Limits.super.contiguousBytesMax();
        }
    });

    private Found parse(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        return parser.parse(bytes, 0, bytes.length, new Args());
    }

    @Test
    void argumentsOfAnIncompleteCommandCount() {
        String argument = "$60000\r\n" + "x".repeat(60_000) + "\r\n";
        assertEquals(Found.MORE, parse("*100\r\n$4\r\nMSET\r\n" + argument + argument));
        for (int i = 0; i < 20; i++) {
            assertEquals(Found.MORE, parse(argument));
        }
        assertTrue(parser.memoryBytes() > 22 * 60_000, () -> parser.memoryBytes() + " bytes");
        parser.reset();
        assertEquals(0, parser.memoryBytes());
    }

    @Test
    void anArgumentThatDoesNotFitIsDiscardedAndThenRefused() {
        roomBytes = 10 * PART_BYTES;
        assertEquals(Found.MORE, parse("*4\r\n$3\r\nSET\r\n$1\r\na\r\n$" + 20 * PART_BYTES + "\r\n"));
        String part = "x".repeat(PART_BYTES);
        for (int i = 0; i < 20; i++) {
            assertEquals(Found.MORE, parse(part));
            assertEquals(0, parser.memoryBytes());
        }
        assertEquals(Found.REFUSED, parse("\r\n$2\r\nNX\r\n"));
        assertEquals("OOM", parser.error());
        assertEquals(Found.COMMAND, parse("PING\r\n"));
    }

    @Test
    void anySplitIntoReadsYieldsTheCommandsThatFit() {
        roomBytes = 2 * PART_BYTES;
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            contiguousBytes = 1 << random.nextInt(20);
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            for (int i = 0; i < 5; i++) {
                byte[][] arguments = new byte[1 + random.nextInt(5)][];
                Arrays.setAll(arguments, _ -> randomArgument(random));
                boolean fits = random.nextInt(40) > 0;
                if (!fits) {
                    arguments[random.nextInt(arguments.length)] = new byte[3 * PART_BYTES];
                }
                byte[] command = RespEncoder.commandBytes(arguments);
                sent.writeBytes(command);
                expected.writeBytes(fits ? command : REFUSAL);
            }
            assertArrayEquals(expected.toByteArray(), parseInRandomReads(sent.toByteArray(), random), "seed " + seed);
            assertFalse(parser.holdsPart(), "seed " + seed);
        }
    }

    /** Returns bytes whose length is next to a power of two, like the parser's thresholds and the page size. */
    private static byte[] randomArgument(Random random) {
        byte[] bytes = new byte[(1 << random.nextInt(19)) + random.nextInt(-1, 2)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns the parsed commands, encoded again. */
    private byte[] parseInRandomReads(byte[] input, Random random) {
        ByteArrayOutputStream parsed = new ByteArrayOutputStream();
        Args args = new Args();
        int at = 0;
        for (int end = 0; end < input.length; ) {
            end = endOfRead(input, end, random);
            if (parser.awaitsLongArgument() && random.nextBoolean()) {
                at += parser.fill(MemorySegment.ofArray(input).asSlice(at, end - at));
            }
            Found found;
            do {
                found = parser.parse(input, at, end, args);
                at = parser.next();
                switch (found) {
                    case COMMAND ->
                        parsed.writeBytes(
                                RespEncoder.commandBytes(parser.args(args).toArrays()));
                    case REFUSED -> parsed.writeBytes(REFUSAL);
                    default -> assertEquals(Found.MORE, found);
                }
            } while (found != Found.MORE);
        }
        return parsed.toByteArray();
    }

    /** Half of the reads end at the next line ending, because a random position would rarely hit one. */
    private static int endOfRead(byte[] input, int from, Random random) {
        int end = Math.min(input.length, from + 1 + random.nextInt(1 << random.nextInt(20)));
        boolean atLineEnding = random.nextBoolean();
        for (int i = from + 1; atLineEnding && i + 1 < end; i++) {
            if (input[i] == '\r' && input[i + 1] == '\n') {
                return i + random.nextInt(3);
            }
        }
        return end;
    }

    @Test
    void aCommandThatFitsItsInputArrayNeedsNoFurtherMemory() {
        contiguousBytes = 16 << 20;
        roomBytes = 0;
        byte[] command = ("*1\r\n$3000000\r\n" + "x".repeat(3_000_000) + "\r\n").getBytes(StandardCharsets.US_ASCII);
        byte[] input = Arrays.copyOf(command, 4 << 20);
        assertEquals(Found.MORE, parser.parse(input, 0, 2_500_000, new Args()));
        assertEquals(Found.COMMAND, parser.parse(input, 0, command.length, new Args()));
    }
}
