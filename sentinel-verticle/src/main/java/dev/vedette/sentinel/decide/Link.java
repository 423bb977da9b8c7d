package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import dev.vedette.sentinel.decide.LinkId.Channel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of the connections to one instance, and its PING history. All times are monotonic milliseconds or {@link
 * Moment#NEVER}.
 *
 * @param command the state of the command connection
 * @param commandSinceMs when {@link #command} last changed
 * @param pubsub the state of the Pub/Sub connection; always {@link ConnectionState#CLOSED} for a sentinel
 * @param pubsubSinceMs when {@link #pubsub} last changed
 * @param pubsubHeardMs when the last Pub/Sub message arrived, including this sentinel's own hellos
 * @param reconnectMs when the last attempt to open either connection started
 * @param unansweredPingMs the start of the down-after timer: when the oldest PING without a valid reply was sent, the
 *     connection was lost or the link was created. NEVER if no reply is outstanding. The idle time between a reply and
 *     the next PING does not count, and neither do pauses of this process (see {@link #excludePause})
 * @param pingMs when PING was last sent
 * @param pongMs when the last PING reply arrived, valid or not
 * @param pingError the last PING reply if it was invalid; null if it was valid or the link is disconnected
 * @param availableMs when the last valid PING reply (PONG, LOADING, MASTERDOWN) arrived
 * @param goneMs when the first hint arrived that the process has exited (connection refused, or it left the Hazelcast
 *     cluster); NEVER if there was no hint or the instance has responded since
 * @param refused true if one of those hints was a refused connection. A network partition causes only the other
 */
public record Link(
        ConnectionState command,
        long commandSinceMs,
        ConnectionState pubsub,
        long pubsubSinceMs,
        long pubsubHeardMs,
        long reconnectMs,
        long unansweredPingMs,
        long pingMs,
        long pongMs,
        Event.@Nullable Pong pingError,
        long availableMs,
        long goneMs,
        boolean refused) {

    /** The state of one connection. */
    public enum ConnectionState {
        /** Closed, or never opened. */
        CLOSED,
        /** {@link Effect.Connect} is pending. */
        OPENING,
        /** {@link Event.LinkUp} was received. */
        OPEN
    }

    /** Creates the link for a newly discovered instance. */
    public static Link created(long nowMs) {
        return new Link(
                ConnectionState.CLOSED,
                NEVER,
                ConnectionState.CLOSED,
                NEVER,
                NEVER,
                NEVER,
                nowMs,
                NEVER,
                nowMs,
                null,
                nowMs,
                NEVER,
                false);
    }

    /** Returns true if the command connection is open. */
    public boolean connected() {
        return command == ConnectionState.OPEN;
    }

    boolean anyClosed(boolean wantsPubsub) {
        return command == ConnectionState.CLOSED || (wantsPubsub && pubsub == ConnectionState.CLOSED);
    }

    ConnectionState wire(Channel channel) {
        return channel == Channel.COMMAND ? command : pubsub;
    }

    Link with(Channel channel, ConnectionState wire, long nowMs) {
        return with(d -> {
            if (channel == Channel.PUBSUB) {
                d.pubsub = wire;
                d.pubsubSinceMs = nowMs;
                d.pubsubHeardMs = nowMs;
                return;
            }
            d.command = wire;
            d.commandSinceMs = nowMs;
            d.goneMs = wire == ConnectionState.OPEN ? NEVER : goneMs;
            d.refused &= wire != ConnectionState.OPEN;
            d.pingError = null;
            if (wire == ConnectionState.CLOSED && unansweredPingMs == NEVER) {
                d.unansweredPingMs = nowMs;
            }
        });
    }

    Link reconnecting(long nowMs) {
        return with(d -> d.reconnectMs = nowMs);
    }

    Link withPubSubMessage(long nowMs) {
        return with(d -> d.pubsubHeardMs = nowMs);
    }

    Link pinged(long nowMs) {
        return with(d -> {
            d.pingMs = nowMs;
            d.unansweredPingMs = unansweredPingMs == NEVER ? nowMs : unansweredPingMs;
        });
    }

    Link answered(Event.Pong answer, long nowMs) {
        boolean acceptable = answer == Event.Pong.PONG || answer == Event.Pong.ALIVE;
        return with(d -> {
            d.pongMs = nowMs;
            d.pingError = acceptable ? null : answer;
            d.goneMs = NEVER;
            d.refused = false;
            if (acceptable) {
                d.unansweredPingMs = NEVER;
                d.availableMs = nowMs;
            }
        });
    }

    /** Records a hint that the process has exited. Later hints do not change the recorded time. */
    Link gone(long nowMs) {
        return goneMs == NEVER ? with(d -> d.goneMs = nowMs) : this;
    }

    Link refusedAt(long nowMs) {
        return refused ? gone(nowMs) : gone(nowMs).with(d -> d.refused = true);
    }

    /**
     * Resets failure detection and keeps the connections. On an open connection, the next PING is due immediately and
     * restarts the down-after timer.
     */
    Link resetFailureTimers(long nowMs) {
        return with(d -> {
            d.unansweredPingMs = connected() ? NEVER : nowMs;
            d.pingMs = NEVER;
            d.pongMs = NEVER;
            d.availableMs = nowMs;
            d.goneMs = NEVER;
            d.refused = false;
        });
    }

    /**
     * Moves the failure timers forward by {@code gapMs}, so that a pause of this process does not count as downtime.
     */
    Link excludePause(long gapMs, long nowMs) {
        return unansweredPingMs == NEVER
                ? this
                : with(d -> {
                    d.unansweredPingMs = Math.min(nowMs, unansweredPingMs + gapMs);
                    d.goneMs = goneMs == NEVER ? NEVER : Math.min(nowMs, goneMs + gapMs);
                });
    }

    /** Returns how long a valid PING reply has been outstanding, or 0 if no reply is outstanding. */
    long silentMs(long nowMs) {
        return unansweredPingMs == NEVER ? 0 : nowMs - unansweredPingMs;
    }

    /** Returns the time since the hint that the process has exited, or 0 without a hint or an outstanding reply. */
    long goneForMs(long nowMs) {
        return goneMs == NEVER || unansweredPingMs == NEVER ? 0 : nowMs - goneMs;
    }

    private Link with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.done();
    }

    /** Mutable builder for modified copies of this record. */
    private final class Draft {
        ConnectionState command = command();
        long commandSinceMs = commandSinceMs();
        ConnectionState pubsub = pubsub();
        long pubsubSinceMs = pubsubSinceMs();
        long pubsubHeardMs = pubsubHeardMs();
        long reconnectMs = reconnectMs();
        long unansweredPingMs = unansweredPingMs();
        long pingMs = pingMs();
        long pongMs = pongMs();

        Event.@Nullable Pong pingError = pingError();

        long availableMs = availableMs();
        long goneMs = goneMs();
        boolean refused = refused();

        Link done() {
            return new Link(
                    command,
                    commandSinceMs,
                    pubsub,
                    pubsubSinceMs,
                    pubsubHeardMs,
                    reconnectMs,
                    unansweredPingMs,
                    pingMs,
                    pongMs,
                    pingError,
                    availableMs,
                    goneMs,
                    refused);
        }
    }
}
