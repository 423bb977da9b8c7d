package dev.vedette.store.command.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.store.command.feed.RequestParser.Found;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Tests the buffering of incomplete commands. */
class RequestParserTest {

    private static final int PART_BYTES = 1 << 20;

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
        public boolean hasRoomFor(long bytes) {
            return bytes <= roomBytes;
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
    void anArgumentThatDoesNotFitIsRefusedBeforeItHasCome() {
        roomBytes = 50 << 20;
        assertEquals(Found.MORE, parse("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$500000000\r\n"));
        String part = "x".repeat(PART_BYTES);
        Found found = Found.MORE;
        int parts = 0;
        while (found == Found.MORE) {
            found = parse(part);
            parts++;
        }
        assertEquals(Found.BROKEN, found);
        assertEquals("OOM no memory for an argument of 500000000 bytes", parser.error());
        assertTrue(parts <= 50, parts + " MB were taken");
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
