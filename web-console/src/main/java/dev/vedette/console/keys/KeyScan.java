package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** One step of a SCAN through the keys that start with a request's {@code prefix}, continue as its glob {@code match}, and have its {@code type}. */
final class KeyScan {

    private static final int ROUNDS_MAX = 50;

    private final String prefix;
    private final String separator;
    private final String glob;
    private final String type;
    private final Set<String> keys = new TreeSet<>();
    private String cursor;
    private int rounds;

    KeyScan(ApiRequest request) {
        prefix = Escapes.bytes(request.text("prefix"));
        separator = request.text("separator").isEmpty() ? ":" : Escapes.bytes(request.text("separator"));
        glob = Escapes.bytes(request.text("match"));
        type = Escapes.bytes(request.text("type"));
        cursor = request.text("cursor").isEmpty() ? "0" : Escapes.bytes(request.text("cursor"));
    }

    /**
     * Scans until about {@code wanted} keys match {@code counts}, the scan is complete, or {@link #ROUNDS_MAX} calls
     * were made.
     */
    Future<List<String>> run(NodeSession node, long wanted, Predicate<String> counts) {
        String pattern = prefix.replaceAll("[\\\\*?\\[\\]]", "\\\\$0") + (glob.isEmpty() ? "*" : glob);
        List<String> command = new ArrayList<>(List.of("SCAN", cursor, "MATCH", pattern, "COUNT", "500"));
        if (!type.isEmpty()) {
            command.addAll(List.of("TYPE", type));
        }
        return node.call(command).map(node::unlessError).compose(reply -> {
            cursor = ReplyFields.bytes(ReplyFields.at(reply, 0));
            List<String> found = ReplyFields.strings(ReplyFields.at(reply, 1));
            keys.addAll(found);
            long missing = wanted - found.stream().filter(counts).count();
            return cursor.equals("0") || missing <= 0 || ++rounds == ROUNDS_MAX
                    ? Future.succeededFuture(List.copyOf(keys))
                    : run(node, missing, counts);
        });
    }

    /** Returns the cursor for the next step on the same node; empty if the scan is complete. */
    String next() {
        return cursor.equals("0") ? "" : cursor;
    }

    /**
     * Returns the key up to and including the first separator after the prefix; empty if there is no such separator. The matches of a glob are not grouped.
     */
    String group(String key) {
        int at = key.indexOf(separator, prefix.length());
        return at < 0 || !glob.isEmpty() ? "" : key.substring(0, at + separator.length());
    }
}
