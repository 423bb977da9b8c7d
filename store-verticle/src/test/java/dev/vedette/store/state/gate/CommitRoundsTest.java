package dev.vedette.store.state.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.state.gate.ReplyGate.Verdict;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommitRoundsTest {

    private static final int GETACK_BYTES = 37;
    private static final SessionTransport UNUSED = (SessionTransport) Proxy.newProxyInstance(
            SessionTransport.class.getClassLoader(),
            new Class<?>[] {SessionTransport.class},
            (self, method, args) -> null);

    /** Output that may be sent once {@code safeOffset} of its epoch is committed. */
    private record Output(long round, int epoch, long safeOffset) {}

    @Test
    void oneRequestServesAllOutputOfAnIteration() {
        CommitRounds rounds = new CommitRounds();
        int[] scheduled = {0};
        rounds.onOpened(() -> scheduled[0]++);
        Session client = new Session(1, UNUSED, 0);
        rounds.await(client);
        assertEquals(0, client.commitRound());

        rounds.enable();
        rounds.await(client);
        rounds.await(new Session(2, UNUSED, 0));
        assertEquals(1, scheduled[0]);
        assertFalse(rounds.commit(Long.MAX_VALUE)); // the round is still open, as during a script
        rounds.close(100, 100 + GETACK_BYTES, 0);
        assertFalse(rounds.commit(100));
        assertTrue(rounds.commit(100 + GETACK_BYTES));
        assertEquals(Verdict.PASS, rounds.check(client.commitRound()));
    }

    /** Epochs reuse offsets, as the histories of different masters do. */
    @Test
    void noOutputPassesEarlyOrInAnotherEpochAndNoneWaitsForever() {
        for (int seed = 0; seed < 300; seed++) {
            play(seed);
        }
    }

    private static void play(int seed) {
        Random random = new Random(seed);
        CommitRounds rounds = new CommitRounds();
        rounds.enable();
        List<Output> held = new ArrayList<>();
        int epoch = 0;
        long offset = 0;
        long written = 0;
        long committed = 0;
        for (int now = 0; now < 200; now++) {
            Session client = new Session(now, UNUSED, 0);
            int action = now >= 198 ? now - 195 : random.nextInt(7);
            switch (action) {
                case 0 -> {
                    offset += 1 + random.nextInt(50);
                    written = offset;
                    rounds.await(client);
                    held.add(new Output(client.commitRound(), epoch, written));
                }
                case 1 -> {
                    rounds.await(client);
                    held.add(new Output(client.commitRound(), epoch, offset + 1));
                }
                case 2 -> {
                    rounds.awaitChanges(client, offset);
                    held.add(new Output(client.commitRound(), epoch, written));
                }
                case 3 -> {
                    if (rounds.isCloseDue()) {
                        rounds.close(offset, offset + GETACK_BYTES, now);
                        offset += GETACK_BYTES;
                    }
                }
                case 4 -> {
                    committed = now == 199 ? offset : random.nextLong(committed, offset + 1);
                    rounds.commit(committed);
                }
                case 5 -> rounds.discardUntil(now - 20);
                default -> {
                    if (random.nextInt(8) == 0) {
                        rounds.disable(true);
                        rounds.enable();
                        epoch++;
                        offset = random.nextInt(200);
                        written = offset;
                        committed = 0;
                    }
                }
            }
            for (Output output : List.copyOf(held)) {
                Verdict verdict = output.round == 0 ? Verdict.PASS : rounds.check(output.round);
                boolean safe = output.epoch == epoch && output.safeOffset <= committed;
                assertTrue(verdict != Verdict.PASS || safe, "seed " + seed + ": " + output);
                if (verdict != Verdict.DELAY) {
                    held.remove(output);
                }
            }
        }
        assertEquals(List.of(), held, "seed " + seed);
    }
}
