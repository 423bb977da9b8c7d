package dev.vedette.store.state.change;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.StreamBytes;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteQueueTest {

    @Test
    void queuesThatShareChunksKeepTheirBytesAndFreeEveryBuffer() {
        Random random = new Random(1);
        ByteQueue[] queues = {new ByteQueue(), new ByteQueue()};
        byte[][] models = {{}, {}};
        for (int step = 0; step < 5000; step++) {
            int one = random.nextInt(2);
            int other = 1 - one;
            int length = random.nextInt(1 << random.nextInt(19));
            byte[] head = Arrays.copyOf(models[one], Math.min(length, models[one].length));
            byte[] rest = Arrays.copyOfRange(models[one], head.length, models[one].length);
            switch (random.nextInt(9)) {
                case 0, 1 -> {
                    queues[one].moveTo(queues[other], head.length);
                    models[one] = rest;
                    models[other] = join(models[other], head);
                }
                case 2 -> {
                    queues[one].copyTo(queues[other], head.length);
                    models[other] = join(models[other], head);
                }
                case 3 -> {
                    assertArrayEquals(head, queues[one].take(length));
                    models[one] = rest;
                }
                case 4 -> {
                    StreamBytes all = queues[one].takeAll();
                    queues[other].clear();
                    assertArrayEquals(models[one], all.toArray());
                    List<ByteBuf> roots = all.parts().stream()
                            .map(part -> Objects.requireNonNullElse(part.unwrap(), part))
                            .toList();
                    roots.forEach(root -> assertTrue(root.isDirect() || root.capacity() <= 4096));
                    all.release();
                    roots.forEach(root -> assertEquals(0, root.refCnt()));
                    Arrays.fill(models, new byte[0]);
                }
                default -> {
                    byte[] added = new byte[length];
                    random.nextBytes(added);
                    queues[one].add(join(new byte[3], added), 3, length);
                    models[one] = join(models[one], added);
                }
            }
            assertEquals(models[one].length, queues[one].size());
            assertEquals(models[other].length, queues[other].size());
        }
        Arrays.stream(queues).forEach(ByteQueue::clear);
    }

    private static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
