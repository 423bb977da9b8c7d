package dev.vedette.bus.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.bus.seal.Opened;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which messages are accepted as fresh, without an event bus. */
class ReplayGuardTest {

    private static final String SENDER = "sender";

    private final List<JsonObject> questions = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private final ReplayGuard replayGuard = new ReplayGuard(questions::add);

    private static Opened.Content record(long number) {
        return new Opened.Content(SENDER, number, "", Buffer.buffer());
    }

    private void say(long number) {
        replayGuard.admit(record(number), () -> heard.add("+" + number), () -> heard.add("-" + number));
    }

    private void request(long number) {
        replayGuard.confirm(record(number), () -> heard.add("+" + number), () -> heard.add("-" + number));
    }

    private void answer(String sender, long first) {
        replayGuard.answered(sender, questions.getLast().getString("nonce"), first);
    }

    @Test
    void whatAnUnknownSenderSaysWaitsForItsAnswer() {
        say(3);
        say(8);
        say(7);
        assertEquals(List.of(), heard);
        assertEquals(1, questions.size());
        answer("another", 0);
        replayGuard.answered(SENDER, "another nonce", 0);
        assertEquals(List.of(), heard);
        answer(SENDER, 7);
        assertEquals(List.of("-3", "+8", "+7"), heard);
        say(8);
        say(9);
        assertEquals(List.of("-3", "+8", "+7", "-8", "+9"), heard);
        assertEquals(1, questions.size());
    }

    @Test
    void nobodyStandsByTheRecordsOfASenderThatIsGone() {
        say(3);
        for (int second = 0; second < 10; second++) {
            replayGuard.tick();
        }
        assertEquals(List.of("-3"), heard);
        assertEquals(5, questions.size());
        assertEquals(1, questions.stream().distinct().count());
    }

    @Test
    void eachRequestIsConfirmed() {
        say(1);
        answer(SENDER, 0);
        request(2);
        assertEquals(2, questions.getLast().getLong("about"));
        answer(SENDER, 2);
        request(2);
        answer(SENDER, Long.MAX_VALUE);
        assertEquals(List.of("+1", "+2", "-2"), heard);
    }
}
