package dev.vedette.forward;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The sockets whose bytes wait in memory. At the limit, the longest stall ends, so that stuck clients cannot displace working ones. */
final class Stalls {

    private final SequencedSet<RelayEnd> sockets = new LinkedHashSet<>();
    private final long limit;
    private final Runnable onEviction;
    private long earlyBytesLeft;

    Stalls(long bufferBytes, Runnable onEviction) {
        this.limit = bufferBytes / (2 * RelayEnd.BUFFER_BYTES);
        this.earlyBytesLeft = bufferBytes / 4;
        this.onEviction = onEviction;
    }

    /** Counts bytes that arrive before their client has a master, or with a negative number releases them. Returns whether more fit. */
    boolean countEarly(int bytes) {
        earlyBytesLeft -= bytes;
        return earlyBytesLeft > 0;
    }

    void add(RelayEnd socket) {
        if (sockets.add(socket) && sockets.size() > limit) {
            onEviction.run();
            sockets.removeFirst().closeBoth();
        }
    }

    void remove(RelayEnd socket) {
        sockets.remove(socket);
    }
}
