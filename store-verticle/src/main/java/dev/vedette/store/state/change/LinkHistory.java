package dev.vedette.store.state.change;

import dev.vedette.bus.local.ToStore.LinkState;

/** Counts a replica's connection attempts and the time without a master link, for INFO. */
public final class LinkHistory {

    private static final long NOT_DOWN = -1;

    private LinkState state = LinkState.CONNECT;
    private long currentAttempts;
    private long totalAttempts;
    private long downSinceMillis = NOT_DOWN;
    private long earlierDownMillis;

    LinkHistory() {}

    /** Records the link's state, which may be unchanged. */
    void enter(LinkState next, long nowMillis) {
        if (next == state) {
            return;
        }
        if (state == LinkState.CONNECTED) {
            currentAttempts = 0;
            downSinceMillis = nowMillis;
        }
        if (next == LinkState.CONNECTING) {
            currentAttempts++;
            totalAttempts++;
        } else if (next == LinkState.CONNECTED) {
            earlierDownMillis = downMillis(nowMillis);
            downSinceMillis = NOT_DOWN;
        }
        state = next;
    }

    /** Records that the server follows another master, or none. */
    void masterChanged(long nowMillis) {
        enter(LinkState.CONNECT, nowMillis);
        currentAttempts = 0;
        totalAttempts = 0;
    }

    /** Returns the attempts since the link was last lost. */
    public long currentAttempts() {
        return currentAttempts;
    }

    /** Returns the attempts with the current master. */
    public long totalAttempts() {
        return totalAttempts;
    }

    /** Returns the total time without a link since the first one was up. */
    public long downMillis(long nowMillis) {
        return earlierDownMillis + (downSinceMillis == NOT_DOWN ? 0 : Math.max(0, nowMillis - downSinceMillis));
    }
}
