package dev.vedette.store.platform.thread;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Round;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MailboxTest {

    private static final int RECORDS = 50_000;

    private final Mailbox.Ends ends = Mailbox.open();
    private final Mailbox.Writer writer = ends.writer();
    private final Mailbox.Reader reader = ends.reader();
    private int read;

    @Test
    void theReaderSeesOnlyWhatIsPublished() {
        writer.attach(1, 7, "first");
        long first = writer.position();
        writer.add(1, 8);
        assertFalse(reader.hasMail());
        assertTrue(writer.publish(first));
        assertFalse(writer.publish(first));
        assertEquals(first, writer.backlogBytes());
        reader.beginBatch();
        assertTrue(reader.next());
        assertEquals("first", reader.detach(String.class));
        assertEquals(1, reader.peek(1, new int[4]));
        assertFalse(reader.next());
        assertEquals(0, writer.backlogBytes());
    }

    @Test
    void recordsReachAnotherThreadWholeAndInOrder() throws Exception {
        long seed = Round.seed();
        Random written = new Random(seed);
        Random expected = new Random(seed);
        CompletableFuture<Integer> done = new CompletableFuture<>();
        EventLoop loop = new DefaultEventLoop();
        Doorbell bell = new Doorbell(loop, reader::hasMail, () -> {
            try {
                readBatch(expected, done);
            } catch (RuntimeException | AssertionError wrong) {
                done.completeExceptionally(new AssertionError("seed " + seed, wrong));
            }
        });
        try {
            for (int i = 1; i <= RECORDS; i++) {
                byte[] payload = payload(written);
                int at = writer.reserve(payload.length);
                System.arraycopy(payload, 0, writer.array(), at, payload.length);
                writer.commit(0, i, payload.length);
                if (i % 5 == 0 && writer.publish(writer.position())) {
                    bell.ring();
                }
            }
            assertEquals(RECORDS, done.get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS));
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    private void readBatch(Random expected, CompletableFuture<Integer> done) {
        reader.beginBatch();
        while (reader.next()) {
            assertEquals(++read, reader.subject());
            int from = reader.offset();
            assertArrayEquals(payload(expected), Arrays.copyOfRange(reader.array(), from, from + reader.length()));
        }
        if (read == RECORDS) {
            done.complete(read);
        }
    }

    private static byte[] payload(Random random) {
        byte[] bytes = new byte[random.nextInt(random.nextInt(500) == 0 ? Mailbox.PAYLOAD_BYTES_MAX : 100)];
        random.nextBytes(bytes);
        return bytes;
    }
}
