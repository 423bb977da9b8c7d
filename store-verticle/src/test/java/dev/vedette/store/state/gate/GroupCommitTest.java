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
        for (long end = now + 100_000 * MICROSECOND; now < end; ) {
            for (GroupCommit.Client writer : writers) {
                now += cycleMicros * MICROSECOND / clients;
                commit.held(writer, now);
                writer.released(now + heldMicros * MICROSECOND);
            }
        }
    }

    /** Returns the delay of a batch that begins right after another has ended. */
    private long intervalMicros() {
        now += commit.delayNanos(now);
        return commit.delayNanos(now) / MICROSECOND;
    }

    @Test
    void busyClientsShareThreeBatchesPerCycle() {
        write(50, 900, 300);
        assertEquals(300, (double) intervalMicros(), 1);
    }

    @Test
    void aSlowDiskDoesNotLengthenTheInterval() {
        write(50, 10_000, 9_500);
        assertEquals(500, intervalMicros());
    }

    @Test
    void fewClientsNeverWait() {
        write(15, 300, 50);
        assertEquals(0, intervalMicros());
    }

    @Test
    void clientsThatPauseNeverWait() {
        write(50, 5000, 50);
        assertEquals(0, intervalMicros());
    }

    @Test
    void theFirstWritesAfterALoadDoNotWait() {
        write(50, 900, 300);
        now += 50_000 * MICROSECOND;
        assertEquals(0, intervalMicros());
    }
}
