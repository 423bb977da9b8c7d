package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Effect.Level;
import dev.vedette.sentinel.decide.Effect.Report;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the state and effects during one call of {@link Sentinel#step}.
 *
 * <p>Rules take a {@link Master} and return a modified copy, which their caller stores with {@link #put}.
 */
final class StepContext {

    final Rules rules;
    final Moment at;
    State state;

    /** Whether the step has begun during a rest; see {@link Resting}. */
    boolean resting;

    private final List<Effect> effects = new ArrayList<>();
    private boolean unsaved;

    StepContext(Rules rules, State state, Moment at) {
        this.rules = rules;
        this.state = state;
        this.at = at;
        resting = Resting.applies(state);
    }

    long now() {
        return at.monotonicMs();
    }

    /** Returns true if a rule returned the same object. Comparing references is cheaper than comparing contents. */
    @SuppressWarnings("ReferenceEquality")
    static boolean unchanged(Object after, Object before) {
        return after == before;
    }

    @Nullable
    Master master(String name) {
        return state.masters().get(name);
    }

    void put(Master master) {
        state = state.with(master);
    }

    void act(Effect effect) {
        effects.add(effect);
    }

    /** Points a node to {@code target}, or promotes it if that is null. Skips a node whose role comes from the map. */
    void slaveOf(Master master, Address node, @Nullable Address target) {
        if (assignsRole(master, node)) {
            effects.add(new Effect.SlaveOf(master.linkTo(node), target));
        }
    }

    /** Returns false if the node's role comes from the map. */
    static boolean assignsRole(Master master, Address node) {
        QuorumView view = master.quorum();
        return view == null || view.needsReplicaOf(node);
    }

    /** Marks the persistent state as changed, so that the step starts with {@link Effect.Persist}. */
    void save() {
        unsaved = true;
    }

    /** Builds the result. Persist comes first, so that no message exposes state that a crash could lose. */
    Decision decision() {
        if (unsaved) {
            effects.addFirst(new Effect.Persist(Persisted.of(state)));
        }
        return new Decision(state, List.copyOf(effects));
    }

    // ------------------------------------------------------------------ event texts, in Redis's format

    String name(Master master) {
        Address address = master.node().address();
        return "master " + master.name() + " " + address.shown(rules) + " " + address.port();
    }

    String name(Master master, Replica replica) {
        String host = replica.address().shown(rules);
        int port = replica.address().port();
        return "slave " + host + ":" + port + " " + host + " " + port + at(master);
    }

    String name(Master master, KnownSentinel sentinel) {
        Address address = sentinel.address();
        return "sentinel " + sentinel.runId() + " " + address.shown(rules) + " " + address.port() + at(master);
    }

    private String at(Master master) {
        Address address = master.node().address();
        return " @ " + master.name() + " " + address.shown(rules) + " " + address.port();
    }

    /** Reports an event about a master. A warning also runs the master's notification script. */
    void report(Level level, String type, Master master, String text) {
        effects.add(new Report(level, type, text));
        String script = master.settings().notificationScript();
        if (level == Level.WARNING && script != null) {
            effects.add(new Effect.RunScript(script, List.of(type, text)));
        }
    }

    void warn(String type, Master master) {
        report(Level.WARNING, type, master, name(master));
    }

    void warn(String type, Master master, Replica replica) {
        report(Level.WARNING, type, master, name(master, replica));
    }

    void note(String type, Master master, Replica replica) {
        report(Level.NOTICE, type, master, name(master, replica));
    }

    /** Reports an event about this sentinel. */
    void report(String type, String text) {
        effects.add(new Report(Level.WARNING, type, text));
    }

    void log(String text) {
        effects.add(new Effect.LogLine(Level.WARNING, text));
    }

    void reply(long requestId, Effect.Outcome outcome) {
        if (requestId != Event.NO_REPLY) {
            effects.add(new Effect.Reply(requestId, outcome));
        }
    }

    /** Runs the master's client-reconfig-script, if one is configured. */
    void runReconfigScript(Master master, String role, Address from, Address to) {
        String script = master.settings().clientReconfigScript();
        if (script != null) {
            effects.add(new Effect.RunScript(
                    script,
                    List.of(
                            master.name(),
                            role,
                            "start",
                            from.shown(rules),
                            String.valueOf(from.port()),
                            to.shown(rules),
                            String.valueOf(to.port()))));
        }
    }
}
