package dev.vedette.sentinel.act;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Persisted;
import dev.vedette.sentinel.decide.State;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EffectQueueTest {

    private static final State STATE = Persisted.fresh("a".repeat(40));
    private static final Address MASTER = Address.of("127.0.0.1", 6379);
    private static final Effect.Persist PERSIST = new Effect.Persist(Persisted.of(STATE));
    private static final Effect.CastBallot BALLOT = new Effect.CastBallot("m", 1, "a", "a");
    private static final Effect.SlaveOf PROMOTION = new Effect.SlaveOf(new LinkId.ToNode("m", MASTER), null);

    private final List<Effect> done = new ArrayList<>();
    private final List<Promise<Void>> disk = new ArrayList<>();
    private final EffectQueue effectQueue = new EffectQueue(this::save, done::add);

    private Future<Void> save(Effect.Persist persist) {
        Promise<Void> saved = Promise.promise();
        disk.add(saved);
        return saved.future();
    }

    private void decide(Effect... effects) {
        effectQueue.perform(new Decision(STATE, List.of(effects)));
    }

    @Test
    void aVoteWaitsForTheDiskAndLogLinesDoNot() {
        Effect.LogLine line = new Effect.LogLine(Effect.Level.NOTICE, "x");
        decide(PERSIST, BALLOT, line);
        assertEquals(List.of(line), done);
        disk.getFirst().complete();
        assertEquals(List.of(line, BALLOT), done);
    }

    @Test
    void probesDoNotWaitForTheDisk() {
        Effect ping = new Effect.SendPing(PROMOTION.link());
        decide(PERSIST, BALLOT);
        decide(ping, PROMOTION);
        assertEquals(List.of(ping), done);
        disk.getFirst().complete();
        assertEquals(List.of(ping, BALLOT, PROMOTION), done);
    }

    @Test
    void savesThatWaitShareOneWrite() {
        for (int i = 0; i < 3; i++) {
            decide(PERSIST, BALLOT);
        }
        disk.getFirst().complete();
        assertEquals(List.of(BALLOT), done);
        disk.get(1).complete();
        assertEquals(List.of(BALLOT, BALLOT, BALLOT), done);
        assertEquals(2, disk.size());
    }

    @Test
    void clientsAreDisconnectedBeforeAnyCanFollowTheSwitch() {
        Effect disconnect = new Effect.DisconnectClients(PROMOTION.link());
        Effect report = new Effect.Report(Effect.Level.WARNING, "+switch-master", "m");
        decide(PERSIST, disconnect, report);
        assertEquals(List.of(disconnect, report), done);
    }

    @Test
    void noOrderGoesOutThatWasDecidedBeforeTheVoteProvedUnsaved() {
        decide(PERSIST, BALLOT);
        decide(PROMOTION);
        disk.getFirst().fail("No space left on device");
        assertEquals(List.of(), done);
        decide(PERSIST, BALLOT);
        disk.getLast().complete();
        assertEquals(List.of(BALLOT), done, "the disk is well again");
    }

    @Test
    void withoutADiskTheOthersHearWhatItSeesButNoVote() {
        decide(PERSIST, new Effect.AnswerMasterDown(7, true, "a", 1));
        disk.getFirst().fail("No space left on device");
        assertEquals(List.of(new Effect.AnswerMasterDown(7, true, null, 0)), done);
    }

    @Test
    void nothingFollowsACrash() {
        decide(new Effect.Crash(), BALLOT);
        assertEquals(List.of(new Effect.Crash()), done);
    }
}
