package dev.vedette.sentinel;

import dev.vedette.net.FailureClock;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.sentinel.decide.Persisted;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.Sentinel;
import dev.vedette.sentinel.decide.State;
import dev.vedette.syntax.RandomId;
import java.util.function.Consumer;

/**
 * Holds a running sentinel's current state, rules and settings. After startup, only {@link Decider} changes the state.
 */
final class RuntimeState {

    private final FailureClock clock;
    private final long originMs;
    private Consumer<String> logLevelListener = level -> {};
    private SentinelConfig config;
    private SentinelSettings settings;
    private Rules rules;
    private State state;
    private volatile boolean resting;

    /** Starts with an empty state. The masters are restored later, once their host names are resolved. */
    RuntimeState(SentinelConfig config, FailureClock clock) {
        this.clock = clock;
        this.originMs = clock.nowMs();
        this.config = config;
        this.settings = config.settings();
        this.rules = announcing(Rules.defaults(config.announcedPort()), settings, config.announcedPort());
        String id = settings.myId();
        this.state = Persisted.fresh(id == null ? RandomId.next() : id);
    }

    private static Rules announcing(Rules rules, SentinelSettings settings, int port) {
        return rules.announcing(
                settings.announceIp().isEmpty() ? null : settings.announceIp(),
                settings.announcePort() == 0 ? port : settings.announcePort(),
                settings.announceHostnames());
    }

    /** Returns the configuration. Only its loglevel changes after startup. */
    SentinelConfig config() {
        return config;
    }

    SentinelSettings settings() {
        return settings;
    }

    Rules rules() {
        return rules;
    }

    State state() {
        return state;
    }

    /** Returns the monotonic time in milliseconds that the state's timestamps use. */
    long nowMs() {
        return clock.nowMs() - originMs;
    }

    void use(SentinelSettings newSettings) {
        settings = newSettings;
        rules = announcing(rules, newSettings, config.announcedPort());
    }

    void onLogLevel(Consumer<String> listener) {
        logLevelListener = listener;
    }

    void setLogLevel(String level) {
        config = config.with("loglevel", level);
        logLevelListener.accept(level);
    }

    void use(Rules newRules) {
        rules = newRules;
    }

    void use(State newState) {
        state = newState;
        resting = Sentinel.isResting(newState);
    }

    /** See {@link Sentinel#isResting}. Thread-safe. */
    boolean isResting() {
        return resting;
    }
}
