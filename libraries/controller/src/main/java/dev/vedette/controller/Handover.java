package dev.vedette.controller;

import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The state machine by which a master gives up its role without losing a write: for FAILOVER, CLUSTER FAILOVER and shutdown.
 * It passes through the {@link State}s in order. Until the last one, clients are only delayed, so an abort changes nothing.
 */
public final class Handover {

    public enum State {
        IDLE,
        /** Writes continue while the successor is contacted. A slow one may finish its proof in the next states. */
        PROBING,
        /** Writes continue until the successor is ready. Entered only by {@link #postpone}. */
        POSTPONED,
        /** Workers get no new job, and can still record their last one. Celery drops a job if that write fails. */
        STOPPING_POPS,
        /** Writes are paused until the successor is reachable and current. */
        CATCHING_UP,
        /** The successor is taking over. Ends with {@link #end} or {@link #abort}. */
        SWITCHING
    }

    /** The master's clients. */
    public interface Clients {
        /** Pauses blocking pops, and returns true, if workers use them. */
        boolean pausePops();

        void pauseWrites();

        void resume();
    }

    /** The side that takes over. Its actions may call back into the handover. */
    public interface Successor {
        /** Returns whether it has proven that it would accept the promotion. */
        default boolean isReachable() {
            return true;
        }

        /** Returns whether it has every write. Polled while writes are paused. */
        boolean isCurrent();

        /** Performs the state's action. For {@link State#SWITCHING}, that is the promotion. */
        void entered(State state);

        /** Undoes an unfinished promotion. Called before the clients resume. */
        default void aborted(String reason) {}
    }

    /** The deadlines. {@code catchUpMs} includes stopping the pops; after it, {@code force} switches instead of aborting. */
    public record Limits(long probeMs, long catchUpMs, long switchMs, boolean force) {}

    /** The time for a worker to receive its last job, whose reply may be held, and to record it with another write. */
    public static final long WORKERS_MS = 750;

    /** How long a replica may take to confirm PSYNC FAILOVER. */
    public static final long SWITCH_MS = 5000;

    private static final long POLL_MS = 100;

    /** A longer time between two polls is a pause of this process or a clock step, and does not count against the successor. */
    private static final long POLL_MAX_MS = 1000;

    private final LongSupplier nowMs;
    private final BiConsumer<Long, Runnable> timer;
    private final Clients clients;
    private final Successor successor;
    private Limits limits = new Limits(0, 0, 0, false);
    private State state = State.IDLE;
    private long transitions;
    private long remainingMs;

    /** @param timer runs a task on the caller's thread after a delay in milliseconds */
    public Handover(LongSupplier nowMs, BiConsumer<Long, Runnable> timer, Clients clients, Successor successor) {
        this.nowMs = nowMs;
        this.timer = timer;
        this.clients = clients;
        this.successor = successor;
    }

    public State state() {
        return state;
    }

    /** Starts a handover, or joins the one in progress. A request that joins the switch gets its full time. */
    public void begin(Limits wanted) {
        if (state == State.IDLE) {
            limits = wanted;
            enter(State.PROBING, limits.probeMs);
        } else if (state == State.SWITCHING) {
            remainingMs = wanted.switchMs;
        }
    }

    /** Resumes the clients until the successor is reachable, and aborts after the limit. Not allowed during the switch. */
    public void postpone(long limitMs) {
        if (state != State.POSTPONED) {
            enter(State.POSTPONED, limitMs);
            clients.resume();
        }
    }

    /** Takes the steps that are due. Call when the successor has made progress. */
    public void advance() {
        boolean expired = remainingMs <= 0;
        if (state == State.POSTPONED && expired) {
            abort("The target is still building its search indexes");
        } else if ((state == State.PROBING || state == State.POSTPONED) && (expired || successor.isReachable())) {
            boolean workers = limits.catchUpMs > 2 * WORKERS_MS && clients.pausePops();
            enter(workers ? State.STOPPING_POPS : State.CATCHING_UP, workers ? WORKERS_MS : limits.catchUpMs);
        } else if (state == State.STOPPING_POPS && expired) {
            enter(State.CATCHING_UP, limits.catchUpMs - WORKERS_MS);
        } else if (state == State.CATCHING_UP) {
            if (successor.isReachable() && successor.isCurrent() || expired && limits.force) {
                enter(State.SWITCHING, limits.switchMs);
            } else if (expired) {
                abort("Replica never caught up before timeout"
                        + (successor.isReachable() ? "" : ", or is unreachable"));
            }
        } else if (state == State.SWITCHING && expired) {
            abort("The promotion was not confirmed in time; check ROLE on the target, which may have become a master");
        }
    }

    public void abort(String reason) {
        if (state != State.IDLE) {
            successor.aborted(reason);
            end();
        }
    }

    /** Ends the handover in progress, if any, and resumes the clients. */
    public void end() {
        if (state != State.IDLE) {
            enter(State.IDLE, 0);
            clients.resume();
        }
    }

    private void enter(State next, long limitMs) {
        state = next;
        remainingMs = limitMs;
        poll(++transitions);
        if (next == State.CATCHING_UP) {
            clients.pauseWrites();
        }
        successor.entered(next);
        advance();
    }

    private void poll(long transition) {
        long delayMs = Math.min(POLL_MS, remainingMs);
        long sinceMs = nowMs.getAsLong();
        if (delayMs > 0) {
            timer.accept(delayMs, () -> {
                if (transition == transitions) {
                    remainingMs -= Math.clamp(nowMs.getAsLong() - sinceMs, delayMs, POLL_MAX_MS);
                    poll(transition);
                    advance();
                }
            });
        }
    }
}
