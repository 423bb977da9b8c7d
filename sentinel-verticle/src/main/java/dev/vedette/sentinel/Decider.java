package dev.vedette.sentinel;

import dev.vedette.sentinel.act.EffectQueue;
import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.Sentinel;
import dev.vedette.sentinel.serve.SentinelAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Feeds events to {@link Sentinel#step} one at a time, stores the new state and queues the resulting effects. */
final class Decider {

    private final RuntimeState runtime;
    private final Logger log;
    private final Map<Long, Consumer<Effect>> requests = new HashMap<>();
    private Consumer<Boolean> stepListener = _ -> {};
    private long lastRequestId;
    private @Nullable EffectQueue effectQueue;

    Decider(RuntimeState runtime, Logger log) {
        this.runtime = runtime;
        this.log = log;
    }

    /** Starts accepting events. Events submitted earlier were dropped. */
    void begin(EffectQueue queue) {
        effectQueue = queue;
    }

    /** Sets the listener that runs after each step, with true after routine monitoring that has found nothing. It must not submit an event before it returns. */
    void afterStep(Consumer<Boolean> listener) {
        stepListener = listener;
    }

    /** Stops accepting events. */
    void stop() {
        effectQueue = null;
    }

    /** Processes an event that needs no reply. */
    void submit(Function<Moment, Event> event) {
        @Nullable EffectQueue present = effectQueue;
        if (present == null) {
            return;
        }
        Event happened = event.apply(new Moment(
                runtime.nowMs(),
                System.currentTimeMillis(),
                ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE)));
        Decision decision;
        try {
            decision = Sentinel.step(runtime.rules(), runtime.state(), happened);
        } catch (RuntimeException bug) {
            log.log(Level.ERROR, "Internal error while handling " + happened + "; the state is unchanged", bug);
            return;
        }
        runtime.use(decision.state());
        stepListener.accept(isRoutine(happened, decision));
        present.perform(decision);
    }

    private static boolean isRoutine(Event event, Decision decision) {
        boolean periodic = switch (event) {
            case Event.Tick _, Event.Ponged _, Event.HelloPublished _, Event.HelloReceived _, Event.OpinionReceived _ ->
                true;
            default -> false;
        };
        return periodic
                && decision.effects().stream()
                        .noneMatch(effect -> effect instanceof Effect.Report || effect instanceof Effect.Persist);
    }

    /** Processes a request. Its reply effect is delivered to {@code outcome} through {@link #answer}. */
    void ask(SentinelAccess.Request request, Consumer<Effect> outcome) {
        long id = ++lastRequestId;
        requests.put(id, outcome);
        submit(at -> request.at(at, id));
    }

    /** Delivers a reply effect to the callback of its request. */
    void answer(long requestId, Effect outcome) {
        @Nullable Consumer<Effect> asker = requests.remove(requestId);
        if (asker != null) {
            asker.accept(outcome);
        }
    }
}
