package dev.vedette.store.type.stream;

import dev.vedette.store.command.Call;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.Decimals;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes stream IDs and entries as replies, and IDs as propagated arguments. */
final class EntryReplies {

    /** Keeps a propagated command far below any limit on its number of arguments. */
    private static final int IDS_PER_COMMAND = 1024;

    private EntryReplies() {}

    static void id(Replies out, StreamId id) {
        out.bulkPair(id.millis(), id.sequence());
    }

    /** Formats an ID as a command argument for propagation. */
    static byte[] word(StreamId id) {
        if (id.millis() < 0 || id.sequence() < 0) {
            return word(id.toString());
        }
        byte[] text = new byte[Decimals.length(id.millis()) + 1 + Decimals.length(id.sequence())];
        int hyphen = Decimals.write(id.millis(), text, 0);
        text[hyphen] = '-';
        Decimals.write(id.sequence(), text, hyphen + 1);
        return text;
    }

    static byte[] word(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Propagates the command {@code head} followed by the IDs, split into batches. Does nothing without IDs. */
    static void propagate(Call call, List<StreamId> ids, byte[]... head) {
        for (int from = 0; from < ids.size(); from += IDS_PER_COMMAND) {
            List<StreamId> batch = ids.subList(from, Math.min(ids.size(), from + IDS_PER_COMMAND));
            call.propagation().begin(head.length + batch.size());
            for (byte[] word : head) {
                call.propagation().arg(word);
            }
            for (StreamId id : batch) {
                call.propagation().arg(word(id));
            }
        }
    }

    /** Writes the cursor's current entry: its ID and a flat array of fields and values. */
    static void entry(Replies out, StreamCursor cursor) {
        out.array(2);
        idAndFields(out, cursor);
    }

    /** Like {@link #entry}, followed by the idle time and delivery count that XREADGROUP CLAIM reports. */
    static void entry(Replies out, StreamCursor cursor, long idleMillis, long deliveries) {
        out.array(4);
        idAndFields(out, cursor);
        out.integer(idleMillis);
        out.integer(deliveries);
    }

    private static void idAndFields(Replies out, StreamCursor cursor) {
        out.bulkPair(cursor.millis(), cursor.sequence());
        out.array(2L * cursor.fields());
        while (cursor.nextElement()) {
            cursor.replyElement(out);
        }
    }

    /** Writes an array of the cursor's remaining entries, at most {@code count} of them (0 for no limit). */
    static void entries(Replies out, StreamCursor cursor, long count) {
        int mark = out.open();
        int written = 0;
        while ((count == 0 || written < count) && !out.isMuted() && cursor.next()) {
            entry(out, cursor);
            written++;
        }
        out.closeArray(mark, written);
    }
}
