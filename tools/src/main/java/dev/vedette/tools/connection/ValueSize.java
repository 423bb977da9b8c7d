package dev.vedette.tools.connection;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * The size of a value's replies, as far as it is known before the value is read.
 *
 * @param likelyBytes the estimate
 * @param worstBytes the size to plan for; the same if the server has measured the value
 */
public record ValueSize(long likelyBytes, long worstBytes) {

    /** The size to plan for with an element that nothing is known about. */
    static final long UNKNOWN_ELEMENT_BYTES = 1 << 20;

    private static final long LIKELY_ELEMENT_BYTES = 1024;

    /** With the default settings, these encodings hold only short elements, or at most 8 KiB. */
    private static final Set<String> COMPACT_ENCODINGS = Set.of("listpack", "listpackex", "ziplist", "intset");

    boolean isMeasured() {
        return likelyBytes == worstBytes;
    }

    /** Measures with MEMORY USAGE. With {@code exact}, the server visits all elements, because a sample misses a few large ones. */
    static List<ValueSize> measure(ReadBudget.Commands server, List<String> keys, boolean exact) throws ToolException {
        List<byte[][]> commands = keys.stream()
                .map(key -> ByteText.bytes(
                        exact ? List.of("MEMORY", "USAGE", key, "SAMPLES", "0") : List.of("MEMORY", "USAGE", key)))
                .toList();
        // After an error for one key, such as a redirection, its read fails too and reports the cause.
        return server.pipeline(commands).stream()
                .map(usage -> usage.isError()
                        ? new ValueSize(LIKELY_ELEMENT_BYTES, UNKNOWN_ELEMENT_BYTES)
                        : new ValueSize(ServerReader.number(usage), ServerReader.number(usage)))
                .toList();
    }

    /**
     * Estimates from types and lengths, for a server without MEMORY USAGE.
     *
     * @param cautious true to plan for large elements
     * @param encodings true if the server allows OBJECT ENCODING
     */
    static List<ValueSize> estimate(ReadBudget.Commands server, List<String> keys, boolean cautious, boolean encodings)
            throws ToolException {
        List<String> types =
                server
                        .pipeline(keys.stream()
                                .map(key -> ByteText.bytes(List.of("TYPE", key)))
                                .toList())
                        .stream()
                        .map(ServerReader::text)
                        .toList();
        List<byte[][]> commands = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            commands.add(ByteText.bytes(
                    List.of(PagedValue.LENGTH_COMMANDS.getOrDefault(types.get(i), "EXISTS"), keys.get(i))));
            if (encodings && !types.get(i).equals("string")) {
                commands.add(ByteText.bytes(List.of("OBJECT", "ENCODING", keys.get(i))));
            }
        }
        Iterator<Reply> replies = server.pipeline(commands).iterator();
        List<ValueSize> sizes = new ArrayList<>();
        for (String type : types) {
            Reply reply = replies.next();
            long length = reply.isError() ? 1 : ServerReader.number(reply);
            if (type.equals("string") && !reply.isError()) {
                sizes.add(new ValueSize(length, length));
                continue;
            }
            boolean compact = encodings
                    && !type.equals("string")
                    && COMPACT_ENCODINGS.contains(ServerReader.text(replies.next()));
            long likely = length * LIKELY_ELEMENT_BYTES;
            sizes.add(new ValueSize(likely, cautious && !compact ? length * UNKNOWN_ELEMENT_BYTES : 2 * likely));
        }
        return sizes;
    }
}
