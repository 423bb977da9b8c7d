package dev.vedette.replication.primary;

import dev.vedette.replication.backlog.Backlog;
import dev.vedette.wire.rdb.Requirement;
import io.netty.buffer.ByteBuf;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Scans the backlog ahead of one replica, so that it is sent only commands that it can apply. */
final class StreamGate {

    private static final int SLICE_BYTES_MAX = 256 * 1024;

    private final Backlog.Cursor ahead;
    private final StreamScanner scanner;

    /** @param supported whether the replica is known to meet a requirement */
    StreamGate(Backlog.Cursor ahead, Predicate<Requirement> supported) {
        this.ahead = ahead;
        this.scanner = new StreamScanner(ahead.position(), supported);
    }

    /** Returns how many bytes from {@code position} on may be sent. */
    long sendable(long position) {
        while (scanner.cleared() == position && scanner.obstacle() == null) {
            ByteBuf slice = ahead.next(SLICE_BYTES_MAX);
            if (slice == null) {
                break;
            }
            try {
                scanner.scan(slice);
            } finally {
                slice.release();
            }
        }
        return scanner.cleared() - position;
    }

    /** Returns the requirement that stops the stream at {@code position}, or null. */
    @Nullable
    Requirement obstacleAt(long position) {
        return scanner.cleared() == position ? scanner.obstacle() : null;
    }
}
