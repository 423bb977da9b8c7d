package dev.vedette.tools.backup;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.host.KeyState;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares a busy key exactly: reads it together with the source's replication offset, and stops the copy at that offset. */
public final class OffsetComparison {

    /** Controls the streams that write to the target. */
    public interface Streams {
        /** Stops applying writes. */
        void hold();

        /** Returns once the target has the writes of this slot's master up to exactly this offset. */
        void advance(int slot, long offset) throws ToolException;

        void resume();
    }

    private record Reading(KeyState state, long offset) {}

    /** DUMP of a larger value would block the source for too long. */
    private static final long VALUE_BYTES_MAX = 64 << 20;

    /** A key that the copy has just repaired is ahead of the stream for a moment. */
    private static final int ATTEMPTS = 3;

    private OffsetComparison() {}

    /** Records any difference in a key of the selected database. Returns false if the key cannot be read this way. */
    static boolean compare(ServerPair pair, Streams streams, int database, String key, Differences found)
            throws ToolException {
        for (int attempt = 1; ; attempt++) {
            streams.hold();
            try {
                Reading original = read(pair.source, key);
                if (original == null) {
                    return false;
                }
                streams.advance(ComparedServer.slotOf(key), original.offset());
                KeyState copy =
                        pair.target.requestStates(List.of(key), true).collect().getFirst();
                if (original.state().matchesOrExpired(copy, KeyState.CLOCK_SKEW_MILLIS)) {
                    return true;
                }
                if (attempt == ATTEMPTS) {
                    // A hash also changes without writes, when its fields expire.
                    boolean certain = copy.equals(pair.target
                            .requestStates(List.of(key), true)
                            .collect()
                            .getFirst());
                    if (certain) {
                        found.addKey(key, database, original.state(), copy, pair.target);
                    }
                    return certain;
                }
            } finally {
                streams.resume();
            }
        }
    }

    private static @Nullable Reading read(ComparedServer source, String key) throws ToolException {
        if (ComparedServer.number(source.attempt("MEMORY", "USAGE", key)) > VALUE_BYTES_MAX
                || source.attempt("MULTI").isError()) {
            return null;
        }
        source.attempt("PEXPIRETIME", key);
        source.attempt("DUMP", key);
        source.attempt("INFO", "replication");
        List<Reply> replies = source.attempt("EXEC").elements();
        if (replies.isEmpty()) {
            return null;
        }
        return new Reading(
                source.stateOf(key, replies.get(1), ComparedServer.number(replies.get(0))),
                InfoFields.parse(ComparedServer.text(replies.get(2))).number("master_repl_offset", -1));
    }
}
