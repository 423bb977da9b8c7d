package dev.vedette.store.state.reply;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the limits and checks of a reply. {@code ReplyTreesIT} covers the encoding. */
class RepliesTest {

    private static final int ELEMENTS = 1_000_000;

    private final Replies replies = new Replies();

    RepliesTest() {
        replies.output().useParts(new OutputParts(() -> Unpooled.buffer(65_536, 65_536), OutputParts.SHARED_BYTES_MIN));
    }

    private String text() {
        return new String(replies.toBytes(), US_ASCII);
    }

    @Test
    void aLongAggregateIsNotOneArrayAndNoMessageSplitsIt() {
        replies.beginReply();
        int mark = replies.open();
        for (int i = 0; i < ELEMENTS; i++) {
            replies.integer(1);
        }
        replies.notice("+hi\r\n".getBytes(US_ASCII));
        assertTrue(replies.isIncomplete());
        replies.closeArray(mark, ELEMENTS);
        replies.endReply();
        assertTrue(replies.buffer().length <= 32 * 1024);
        assertEquals("+hi\r\n*" + ELEMENTS + "\r\n" + ":1\r\n".repeat(ELEMENTS), text());
    }

    @Test
    void aLongMessageSurvivesTheReuseOfItsEncoder() {
        byte[] message = new byte[100_000];
        Replies encoder = new Replies();
        encoder.raw(message, 0, message.length);
        replies.message(encoder, null);
        encoder.clear();
        encoder.ok();
        assertArrayEquals(message, replies.toBytes());
    }

    @Test
    void aRefusedReplyBecomesAnErrorBetweenItsNeighbours() {
        replies.stream().setLimit((_, replyBytes) -> replyBytes > 100_000 ? "ERR too long" : null);
        replies.ok();
        replies.beginReply();
        int mark = replies.open();
        int written = 0;
        while (!replies.isMuted()) {
            replies.bulk(new byte[1000]);
            written++;
        }
        assertTrue(written >= 100 && written < 300, written + " kB");
        replies.setMuted(replies.setMuted(false));
        assertTrue(replies.isMuted(), "a refused reply must not continue");
        replies.notice("+hi\r\n".getBytes(US_ASCII));
        replies.closeArray(mark, written);
        replies.checkReply();
        replies.endReply();
        replies.pong();
        assertEquals("+OK\r\n+hi\r\n-ERR too long\r\n+PONG\r\n", text());
    }

    @Test
    void nothingFollowsARefusedMessage() {
        replies.stream().setLimit((_, _) -> "ERR too long");
        replies.notice(new byte[100_000]);
        replies.setMuted(false);
        replies.notice(new byte[1000]);
        replies.beginReply();
        replies.error("ERR counts all the same");
        replies.endReply();
        assertEquals(1, replies.errors());
        assertEquals(0, replies.length());
    }

    @Test
    void aLineCannotContainALineBreak() {
        replies.simple("a\r\n+b");
        replies.error("c\nd");
        assertEquals("+a  +b\r\n-c d\r\n", text());
    }

    @Test
    void everyMismatchOfLengthAndContentIsDetected() {
        List<Consumer<Replies>> bugs = List.of(
                out -> out.array(2),
                out -> out.map(1),
                Replies::ok,
                Replies::open,
                out -> out.closeArray(out.open(), 2),
                out -> out.closeArray(0, 1),
                out -> out.beginBulk(3),
                out -> out.bulkPart(new byte[1], 0, 1),
                out -> {
                    int outer = out.open();
                    int inner = out.open();
                    out.closeArray(outer, 1);
                    out.closeArray(inner, 1);
                });
        for (Consumer<Replies> bug : bugs) {
            replies.beginReply();
            assertThrows(IllegalStateException.class, () -> writeWith(bug));
            replies.endReply();
        }
    }

    private void writeWith(Consumer<Replies> bug) {
        bug.accept(replies);
        replies.ok();
        replies.checkReply();
    }
}
