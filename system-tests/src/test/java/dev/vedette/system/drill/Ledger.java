package dev.vedette.system.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps writing numbered keys to whichever server accepts them, and remembers the acknowledged ones. */
final class Ledger implements AutoCloseable {

    private static final int WRITES_IN_A_ROW = 10;

    private final Fleet fleet;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final NavigableSet<Long> acknowledged = new ConcurrentSkipListSet<>();
    private final AtomicLong number = new AtomicLong();
    private final AtomicLong inARow = new AtomicLong();
    private @Nullable Node last;

    Ledger(Fleet fleet) {
        this.fleet = fleet;
        var _ = thread.scheduleWithFixedDelay(this::write, 0, 20, TimeUnit.MILLISECONDS);
    }

    private void write() {
        long next = number.incrementAndGet();
        for (Node server : Stream.concat(Stream.ofNullable(last), fleet.deployment.servers().stream())
                .distinct()
                .toList()) {
            try {
                if ("OK"
                        .equals(fleet.send(server, "SET", "key:" + next, value(next))
                                .text())) {
                    last = server;
                    acknowledged.add(next);
                    inARow.incrementAndGet();
                    return;
                }
            } catch (IOException stopped) {
                // Another server may be the master.
            }
        }
        inARow.set(0);
    }

    private static String value(long number) {
        return number + "-".repeat(200);
    }

    /** Returns the number of the write that may be in progress. */
    long position() {
        return number.get();
    }

    /** Exempts the writes from this position until now, which a restore may have removed. */
    void forgetSince(long position) {
        long end = position();
        Eventually.match("the write in progress ends", this::position, now -> now > end);
        acknowledged.subSet(position, true, end, true).clear();
    }

    void awaitWrites() {
        inARow.set(0);
        Eventually.match("writes succeed", inARow::get, count -> count >= WRITES_IN_A_ROW);
    }

    /** Reads every acknowledged write back, and returns their number. */
    int verify() {
        List<Long> expected = List.copyOf(acknowledged);
        List<byte[][]> reads = expected.stream()
                .map(each -> new byte[][] {ByteText.bytes("GET"), ByteText.bytes("key:" + each)})
                .toList();
        Eventually.holds("every acknowledged write is there", () -> {
            Set<Long> lost = new TreeSet<>(expected);
            for (Node master : fleet.masters()) {
                try (TestClient client = master.connect()) {
                    client.call("AUTH", fleet.password);
                    List<Reply> replies = client.pipeline(reads);
                    IntStream.range(0, expected.size())
                            .filter(i ->
                                    value(expected.get(i)).equals(replies.get(i).text()))
                            .forEach(i -> lost.remove(expected.get(i)));
                }
            }
            assertEquals(Set.of(), lost);
        });
        return expected.size();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
