package dev.vedette.console.keys;

import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects that a list or a JSON array has shifted since it was read. An element's own digest cannot, because its neighbour may be equal.
 *
 * <p>A row's {@code guard} therefore identifies the page around the element. An edit returns it, and its script evaluates {@link #condition} on the master.
 *
 * @param condition a Lua expression over {@code key} and {@code guard}, which is true if the page is unchanged
 * @param arguments the elements of the Lua table {@code guard}
 */
record PositionGuard(String condition, List<String> arguments) {

    static final PositionGuard NONE = new PositionGuard("true", List.of());

    private static final int ARRAY_PAGE_ELEMENTS = 50;
    private static final int ARRAY_PAGE_MIB_MAX = 12;
    private static final String TOO_LARGE = "too-large";

    /** The page's first and last index, the list's length if it matters, and the page's digest. */
    private static final Pattern OF_LIST = Pattern.compile("(\\d+):(\\d+):(\\d*):(\\w+)");

    /** A JSONPath up to its first array index, skipping quoted member names. */
    private static final Pattern FIRST_INDEX =
            Pattern.compile("((?:[^\\[]|\\[\"(?:[^\"\\\\]|\\\\.)*+\"]|\\['(?:[^'\\\\]|\\\\.)*+'])*+)\\[(\\d{1,18})]");

    /** The paths of an array and of one page of its elements. */
    record ArrayPage(String array, String slice) {

        /** Returns the page of the outermost array on a path, which contains the inner arrays too. Empty if the path has no index. */
        static Optional<ArrayPage> around(String path) {
            Matcher index = FIRST_INDEX.matcher(path);
            if (!index.lookingAt()) {
                return Optional.empty();
            }
            long first = Long.parseLong(index.group(2)) / ARRAY_PAGE_ELEMENTS * ARRAY_PAGE_ELEMENTS;
            return Optional.of(new ArrayPage(
                    index.group(1), index.group(1) + "[" + first + ":" + (first + ARRAY_PAGE_ELEMENTS) + "]"));
        }

        /** Reads the guard. Call it before reading the rows, so that a change in between makes them stale. */
        Future<String> readGuard(NodeSession node, String key) {
            return node.call(List.of("JSON.DEBUG", "MEMORY", key, slice)).compose(sizes -> {
                if (sizes.elements().stream().mapToLong(ReplyFields::number).sum() > ARRAY_PAGE_MIB_MAX << 20) {
                    return Future.succeededFuture(TOO_LARGE);
                }
                return node.pipeline(List.of(List.of("JSON.ARRLEN", key, array), List.of("JSON.GET", key, slice)))
                        .map(replies ->
                                Values.sha1(ReplyFields.bytes(ReplyFields.at(node.unlessError(replies.getFirst()), 0))
                                        + ReplyFields.bytes(node.unlessError(replies.getLast()))));
            });
        }
    }

    /** Returns the guard for the rows of a list's page. Distinct elements reveal every shift, so such a list may grow at its end. */
    static String ofListPage(long first, List<String> elements, long length) {
        boolean distinct = elements.size() > 1 && Set.copyOf(elements).size() == elements.size();
        return first + ":" + (first + elements.size() - 1) + ":" + (distinct ? "" : length) + ":"
                + Values.sha1(elements.stream().map(Values::sha1).collect(Collectors.joining()));
    }

    /** Returns the check for a list row's guard, which may be empty. */
    static PositionGuard inList(String guard) {
        if (guard.isEmpty()) {
            return NONE;
        }
        Matcher parts = OF_LIST.matcher(guard);
        if (!parts.matches()) {
            throw invalid();
        }
        return new PositionGuard("""
                (guard[3] == '' or redis.call('LLEN', key) == tonumber(guard[3])) and (function()
                  local page = redis.call('LRANGE', key, guard[1], guard[2])
                  for i = 1, #page do page[i] = redis.sha1hex(page[i]) end
                  return redis.sha1hex(table.concat(page)) == guard[4]
                end)()""", List.of(parts.group(1), parts.group(2), parts.group(3), parts.group(4)));
    }

    /** Returns the check for the guard of a JSON value, which may be empty. */
    static PositionGuard inDocument(String guard, String path) {
        if (guard.isEmpty()) {
            return NONE;
        } else if (guard.equals(TOO_LARGE)) {
            throw new Refusal(409, Message.of("edit.array-too-large", "mib", ARRAY_PAGE_MIB_MAX));
        }
        ArrayPage page = ArrayPage.around(path).orElseThrow(PositionGuard::invalid);
        return new PositionGuard("""
                redis.sha1hex((redis.call('JSON.ARRLEN', key, guard[1])[1] or '')
                  .. redis.call('JSON.GET', key, guard[2])) == guard[3]""", List.of(page.array, page.slice, guard));
    }

    private static Refusal invalid() {
        return new Refusal(400, Message.of("edit.bad-guard"));
    }
}
