package dev.vedette.replication.primary;

import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Finds out whether a Redis or Valkey replica has data that its master lost in a restart, and sentinels that can promote it. Such a
 * replica accepts any full sync, so the master must withhold it.
 */
final class LastCopyProbe {

    static final List<List<String>> COMMANDS = List.of(
            List.of("INFO", "replication"),
            List.of("INFO", "keyspace"),
            List.of("PUBSUB", "NUMSUB", "__sentinel__:hello"));

    private LastCopyProbe() {}

    /** Judges the replies to {@link #COMMANDS}. Returns false if one of them is an error. */
    static boolean needsProtection(List<Reply> replies) {
        // The link-down time is -1 on a server that has just become a replica.
        return InfoFields.parse(text(replies.get(0))).number("master_link_down_since_seconds", -1) >= 0
                && text(replies.get(1)).contains(":keys=")
                && replies.get(2) instanceof Reply.Array(List<Reply> channel)
                && channel.size() == 2
                && channel.getLast() instanceof Reply.Int(long sentinels)
                && sentinels > 0;
    }

    private static String text(Reply reply) {
        return reply instanceof Reply.Bulk(byte[] bytes) ? new String(bytes, StandardCharsets.UTF_8) : "";
    }
}
