package dev.vedette.bus.remote;

import dev.vedette.bus.seal.Opened;
import dev.vedette.bus.seal.ReplayWindow;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Protects the encrypted bus against replayed records, without relying on clocks.
 *
 * <p>Each sequence number of a known sender is accepted once. A record from an unknown sender could be a replay from a
 * process that has exited, so the sender is challenged with a nonce to report its first fresh sequence number. Its
 * records are held until it replies. Every command needs its own challenge, because a command must never run twice,
 * even on a node that has restarted and lost its replay windows.
 *
 * <p>Not thread-safe; used only on the context of the {@link SealedBus}.
 */
final class ReplayGuard {

    private static final int SENDERS_MAX = 1024;
    private static final int CHALLENGES_MAX = 1024;
    private static final int HELD_MAX = 256;

    /** A challenge fails after this many ticks without a reply. */
    private static final int TIMEOUT_TICKS = 5;

    /** A record that is waiting for its sender's reply to a challenge. */
    private record Held(long number, Runnable take, Runnable refuse) {}

    private static final class Challenge {
        final JsonObject text;
        final String to;
        final LongConsumer answered;
        final Runnable timedOut;
        int ticks;

        Challenge(JsonObject text, String to, LongConsumer answered, Runnable timedOut) {
            this.text = text;
            this.to = to;
            this.answered = answered;
            this.timedOut = timedOut;
        }
    }

    private final Consumer<JsonObject> publish;
    private final Map<String, ReplayWindow> known = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, ReplayWindow> eldest) {
            return size() > SENDERS_MAX; // An evicted sender is challenged again.
        }
    };
    private final Map<String, List<Held>> held = new HashMap<>();
    private final Map<String, Challenge> challenges = new HashMap<>();

    /**
     * Creates a guard with no known senders.
     *
     * @param publish sends a challenge to the other members
     */
    ReplayGuard(Consumer<JsonObject> publish) {
        this.publish = publish;
    }

    /**
     * Runs {@code take} if the record is fresh, and {@code refuse} otherwise. For an unknown sender, the decision is
     * deferred until the challenge is answered or times out.
     */
    void admit(Opened.Content record, Runnable take, Runnable refuse) {
        String sender = record.sender();
        ReplayWindow window = known.get(sender);
        if (window != null) {
            (window.take(record.number()) ? take : refuse).run();
            return;
        }
        List<Held> waiting = held.get(sender);
        if (waiting == null) {
            if (challenges.size() >= CHALLENGES_MAX) {
                refuse.run();
                return;
            }
            waiting = new ArrayList<>();
            held.put(sender, waiting);
            ask(sender, -1, first -> register(sender, first), () -> rejectHeld(sender));
        }
        if (waiting.size() < HELD_MAX) {
            waiting.add(new Held(record.number(), take, refuse));
        } else {
            refuse.run();
        }
    }

    private void register(String sender, long first) {
        ReplayWindow window = new ReplayWindow(first);
        known.put(sender, window);
        for (Held record : waiting(sender)) {
            (window.take(record.number()) ? record.take() : record.refuse()).run();
        }
    }

    private void rejectHeld(String sender) {
        waiting(sender).forEach(record -> record.refuse().run());
    }

    private List<Held> waiting(String sender) {
        List<Held> waiting = held.remove(sender);
        return waiting == null ? List.of() : waiting;
    }

    /**
     * Runs {@code run} if the sender confirms that the request is pending and has not run elsewhere; else {@code
     * refuse}.
     */
    void confirm(Opened.Content request, Runnable run, Runnable refuse) {
        if (challenges.size() >= CHALLENGES_MAX) {
            refuse.run();
            return;
        }
        long number = request.number();
        ask(request.sender(), number, confirmed -> (confirmed == number ? run : refuse).run(), refuse);
    }

    private void ask(String to, long about, LongConsumer answered, Runnable timedOut) {
        String nonce = UUID.randomUUID().toString();
        JsonObject text = new JsonObject().put("to", to).put("nonce", nonce).put("about", about);
        challenges.put(nonce, new Challenge(text, to, answered, timedOut));
        publish.accept(text);
    }

    /** Handles a member's reply to a challenge. */
    void answered(String sender, String nonce, long first) {
        Challenge challenge = challenges.get(nonce);
        if (challenge != null && challenge.to.equals(sender)) {
            challenges.remove(nonce);
            challenge.answered.accept(first);
        }
    }

    /** Resends unanswered challenges and fails those that have timed out. Called once per second. */
    void tick() {
        List<Runnable> expired = new ArrayList<>();
        for (Iterator<Challenge> all = challenges.values().iterator(); all.hasNext(); ) {
            Challenge challenge = all.next();
            if (++challenge.ticks < TIMEOUT_TICKS) {
                publish.accept(challenge.text);
            } else {
                all.remove();
                expired.add(challenge.timedOut);
            }
        }
        expired.forEach(Runnable::run);
    }
}
