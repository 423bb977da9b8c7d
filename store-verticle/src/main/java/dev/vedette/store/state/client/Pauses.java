package dev.vedette.store.state.client;

import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.instance.Timers;
import dev.vedette.store.state.session.Session;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the active client pauses, each with a purpose, a deadline and a mode (all commands or only writes).
 *
 * <p>If several are active, the strictest mode applies, until the latest deadline among the pauses with that mode. A
 * timer ends expired pauses.
 */
public final class Pauses {

    /** Why clients are paused. */
    public enum Purpose {
        CLIENT_COMMAND,
        SHUTDOWN,
        FAILOVER,
        PROCESS_PAUSE,
        /** The server has just started and is creating its first AOF. */
        FIRST_FILE,
        RELOAD,
        /** A full sync cannot keep up with the writes. */
        REPLICA_LAG,
        /** The server was a master, and waits for the map to give it a role. */
        NO_ROLE;

        /** Returns whether the server only catches up with its own work. Redis would be slow instead, and run every command. */
        private boolean isOwnWork() {
            return switch (this) {
                case PROCESS_PAUSE, FIRST_FILE, RELOAD, REPLICA_LAG -> true;
                case CLIENT_COMMAND, SHUTDOWN, FAILOVER, NO_ROLE -> false;
            };
        }
    }

    private record Pause(long untilMillis, boolean all) {}

    private final ServerClock clock;
    private final ClientRegistry clients;
    private final Map<Purpose, Pause> pauses = new EnumMap<>(Purpose.class);
    private Timers.@Nullable Timer timer;
    /** The end of the pause in Unix milliseconds, or 0 if clients are not paused. */
    private long untilMillis;

    private boolean all;
    private final Set<Purpose> popsPaused = EnumSet.noneOf(Purpose.class);
    private boolean promoting;

    Pauses(ServerClock clock, ClientRegistry clients) {
        this.clock = clock;
        this.clients = clients;
    }

    /** Returns whether clients are paused. */
    public boolean isActive() {
        return untilMillis != 0;
    }

    /**
     * Returns whether a command must be postponed. {@code mayReplicate} is true if it may write to the change stream.
     */
    public boolean postpones(boolean mayReplicate) {
        return untilMillis != 0 && (all || mayReplicate);
    }

    /** Returns whether this replica is catching up for its promotion. Commands then wait instead of being refused or redirected. */
    public boolean isPromoting() {
        return promoting;
    }

    public void setPromoting(boolean value) {
        promoting = value;
        if (!value) {
            resumeClients();
        }
    }

    public boolean postponesPops() {
        return !popsPaused.isEmpty();
    }

    /** Pauses or resumes only the blocking pops, independently of the other pauses. */
    public void pausePops(Purpose purpose, boolean paused) {
        if (paused) {
            popsPaused.add(purpose);
        } else if (popsPaused.remove(purpose)) {
            resumeClients();
        }
    }

    /** Returns whether a postponed command is dropped when its client disconnects, because the client may retry it. */
    boolean dropsAbandonedCommands() {
        return promoting || !pauses.keySet().stream().allMatch(Purpose::isOwnWork);
    }

    /** Returns whether this is the only reason for the current pause. */
    public boolean isOnlyFor(Purpose purpose) {
        return pauses.size() == 1 && pauses.containsKey(purpose);
    }

    /** Returns whether a pause needs the change stream to stand still. In quorum mode, reads wait too: they may add to it, and a change of role would discard their replies. */
    public boolean freezesStream() {
        return untilMillis != 0
                && (pauses.containsKey(Purpose.SHUTDOWN)
                        || pauses.containsKey(Purpose.FAILOVER)
                        || pauses.containsKey(Purpose.PROCESS_PAUSE));
    }

    /**
     * Pauses clients. An existing pause for the same purpose is never weakened or shortened.
     *
     * @param untilMillis the deadline in Unix milliseconds, or {@link Long#MAX_VALUE} for none
     * @param all whether to pause all commands instead of only those that may replicate
     */
    public void begin(Purpose purpose, long untilMillis, boolean all) {
        pauses.merge(
                purpose,
                new Pause(untilMillis, all),
                (a, b) -> new Pause(Math.max(a.untilMillis, b.untilMillis), a.all || b.all));
        update();
    }

    /** Ends the pause for that purpose, if there is one. */
    public void end(Purpose purpose) {
        if (pauses.remove(purpose) != null) {
            update();
        }
    }

    private void update() {
        long now = clock.nowMillis();
        pauses.values().removeIf(pause -> pause.untilMillis < now);
        boolean newAll = pauses.values().stream().anyMatch(Pause::all);
        long until = pauses.values().stream()
                .filter(pause -> pause.all == newAll)
                .mapToLong(Pause::untilMillis)
                .max()
                .orElse(0);
        boolean weaker = strictness(until, newAll) < strictness(untilMillis, all);
        untilMillis = until;
        all = newAll;
        scheduleEnd(until, now);
        if (weaker) {
            resumeClients();
        }
    }

    private static int strictness(long untilMillis, boolean all) {
        return untilMillis == 0 ? 0 : all ? 2 : 1;
    }

    private void scheduleEnd(long until, long now) {
        Timers.Timer old = timer;
        if (old != null) {
            old.cancel();
            timer = null;
        }
        if (until != 0 && until != Long.MAX_VALUE) {
            timer = clock.after(until - now + 1, () -> {
                timer = null;
                clock.tick();
                update();
            });
        }
    }

    /** Resumes all postponed clients. Those whose command still cannot run are postponed again. */
    public void resumeClients() {
        List<Session> resumed = clients.postponed();
        resumed.forEach(Session::endPostponement);
        resumed.forEach(session -> session.connection().resume());
    }
}
