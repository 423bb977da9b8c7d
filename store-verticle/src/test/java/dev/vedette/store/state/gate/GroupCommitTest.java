package dev.vedette.store.state.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupCommitTest {

    private static final long MICROSECOND = 1000;

    private final GroupCommit commit = new GroupCommit();
    private long now = -7_000_000_000L;

    /** Lets the clients write in turn for 100 ms, each once per cycle. Every reply is released after {@code heldMicros}. */
    private void write(int clients, long cycleMicros, long heldMicros) {
        List<GroupCommit.Client> writers =
                Stream.generate(GroupCommit.Client::new).limit(clients).toList();
        int waiting = (int) Math.max(1, clients * heldMicros / cycleMicros);
        for (long end = now + 100_000 * MICROSECOND; now < end; ) {
            for (GroupCommit.Client writer : writers) {
                now += cycleMicros * MICROSECOND / clients;
                commit.held(writer, waiting, now);
                writer.released(now + heldMicros * MICROSECOND);
            }
        }
    }

    /** Returns the number of clients that fill a batch that begins right after another has ended. */
    private int batchSize() {
        boolean[] full = {false};
        commit.onFull(() -> full[0] = true);
        commit.batchEnded(now);
        int clients = 0;
        while (!full[0]) {
            commit.held(new GroupCommit.Client(), ++clients, now);
            assertEquals(full[0], commit.delayNanos(now) == 0);
        }
        return clients;
    }

    @Test
    void halfOfTheBusyClientsFillABatch() {
        write(50, 900, 600);
        assertEquals(25, batchSize());
    }

    @Test
    void aBatchWaitsForNoMoreClientsThanHaveWaitedAtOnce() {
        write(40, 2000, 400); // eight threads that rotate through a pool
        assertEquals(8, batchSize());
    }

    @Test
    void aBatchThatDoesNotFillEndsAMillisecondAfterThePreviousOne() {
        write(50, 10_000, 9_500);
        commit.batchEnded(now);
        assertEquals(1000 * MICROSECOND, commit.delayNanos(now));
        assertEquals(300 * MICROSECOND, commit.delayNanos(now + 700 * MICROSECOND));
        assertEquals(0, commit.delayNanos(now + 1000 * MICROSECOND));
    }

    @Test
    void fewClientsNeverWait() {
        write(15, 300, 250);
        assertEquals(1, batchSize());
    }

    @Test
    void clientsThatPauseNeverWait() {
        write(50, 7000, 2000);
        assertEquals(1, batchSize());
    }

    @Test
    void theFirstWritesAfterALoadDoNotWait() {
        write(50, 900, 600);
        now += 50_000 * MICROSECOND;
        assertEquals(1, batchSize());
    }
}
