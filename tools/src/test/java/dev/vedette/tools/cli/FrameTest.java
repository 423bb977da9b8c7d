package dev.vedette.tools.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.socket.Frame;
import dev.vedette.syntax.ByteText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameTest {

    private static final String REPLY =
            "|1\r\n+k\r\n+v\r\n%2\r\n,1e+20\r\n~2\r\n(123\r\n$-1\r\n=5\r\ntxt:\377\r\n!1\r\nE\r\n";

    private static Frame read(String bytes) throws IOException {
        return Frame.read(new ByteArrayInputStream(ByteText.bytes(bytes)));
    }

    @Test
    void keepsTheServersSpellingAndSkipsAttributes() throws IOException {
        assertEquals(
                "1# (double) 1e+20 => \n   1~ (big number) 123\n   2~ (nil)\n2# \377 => (error) E",
                ReplyFormat.typed(read(REPLY)));
    }

    @Test
    void anIncompleteOrEndlessReplyIsAnError() {
        for (int length = 0; length < REPLY.length(); length++) {
            String prefix = REPLY.substring(0, length);
            assertThrows(IOException.class, () -> read(prefix), prefix);
        }
        assertThrows(IOException.class, () -> read("*1\r\n".repeat(100_000)));
    }

    @Test
    void aGarbledReplyIsPrintedOrRefused() {
        for (int seed = 0; seed < 5000; seed++) {
            Random random = new Random(seed);
            StringBuilder garbled = new StringBuilder(REPLY);
            garbled.setCharAt(random.nextInt(REPLY.length()), REPLY.charAt(random.nextInt(REPLY.length())));
            try {
                assertNotNull(ReplyFormat.typed(read(garbled.toString())));
            } catch (IOException refused) {
                assertTrue(String.valueOf(refused.getMessage()).startsWith("the reply is"), "seed " + seed);
            }
        }
    }
}
