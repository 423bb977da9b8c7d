package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.Replies;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads a value a page at a time. Every type becomes rows of a name and a value:
 *
 * <pre>
 *   type     name          value                cursor
 *   string   byte offset   up to 32 KiB         byte offset
 *   list     index         element              index
 *   hash     field         value                of HSCAN
 *   set      member                             of SSCAN
 *   zset     member        score                rank; of ZSCAN with a pattern
 *   stream   entry id      fields and values    entry id
 * </pre>
 */
public final class Values {

    /** The page size for strings, and the maximum number of bytes returned per element. */
    static final int PIECE_BYTES = 32 << 10;

    private static final int ROWS = 50;
    private static final int SCAN_ROUNDS_MAX = 200;
    private static final Map<String, String> LENGTH_COMMANDS = Map.of(
            "string", "STRLEN", "list", "LLEN", "hash", "HLEN", "set", "SCARD", "zset", "ZCARD", "stream", "XLEN");

    private record Page(List<JsonObject> rows, String next) {}

    private final NodeSession node;
    private final ApiRequest request;
    private final String key;
    private final String cursor;
    private final String pattern;
    private final int rows;

    private Values(NodeSession node, ApiRequest request) {
        this.node = node;
        this.request = request;
        this.key = Escapes.bytes(request.text("key"));
        this.cursor = request.text("cursor").isEmpty() ? "0" : Escapes.bytes(request.text("cursor"));
        this.pattern = request.text("match").isEmpty() ? "*" : Escapes.bytes(request.text("match"));
        this.rows = (int) request.number("rows", ROWS, 1, ROWS);
    }

    /**
     * Reads the page of the request's {@code key} that starts at {@code cursor}. Values of module types have no rows.
     */
    public static Future<JsonObject> read(Nodes nodes, ApiRequest request) {
        return nodes.with(request, node -> new Values(node, request).read());
    }

    private Future<JsonObject> read() {
        return KeyFacts.of(node, List.of(key)).compose(found -> {
            if (found.isEmpty()) {
                throw new Refusal(404, "%s has no such key.".formatted(node.id()));
            }
            KeyFacts facts = found.getFirst();
            String lengthCommand = LENGTH_COMMANDS.get(facts.type());
            if (lengthCommand == null) {
                return Future.succeededFuture(facts.toJson());
            }
            return node.ask(lengthCommand, key)
                    .map(Replies::number)
                    .compose(length -> page(facts.type(), length)
                            .map(page -> facts.toJson()
                                    .put("length", length)
                                    .put("rows", page.rows())
                                    .put("next", page.next())));
        });
    }

    private Future<Page> page(String type, long length) {
        return switch (type) {
            case "string" ->
                range(List.of("GETRANGE"), PIECE_BYTES, length, reply -> List.of(row(cursor, Replies.bytes(reply))));
            case "list" -> range(List.of("LRANGE"), rows, length, this::indexed);
            case "hash" -> scan("HSCAN", cursor, 1, Values::paired);
            case "set" ->
                scan(
                        "SSCAN",
                        cursor,
                        1,
                        reply -> Replies.strings(reply).stream()
                                .map(member -> row(member, ""))
                                .toList());
            case "zset" ->
                pattern.equals("*")
                        ? range(List.of("ZRANGE", "WITHSCORES"), rows, length, Values::paired)
                        : scan("ZSCAN", cursor, 1, Values::paired);
            case "stream" -> entries();
            default -> throw new IllegalArgumentException(type);
        };
    }

    private long position() {
        return request.number("cursor", 0, 0, Long.MAX_VALUE / 2);
    }

    private Future<Page> range(
            List<String> nameAndOptions, int count, long length, Function<Reply, List<JsonObject>> toRows) {
        long end = position() + count;
        List<String> command = new ArrayList<>(nameAndOptions);
        command.addAll(1, List.of(key, Long.toString(position()), Long.toString(end - 1)));
        return node.call(command)
                .map(reply -> new Page(toRows.apply(node.unlessError(reply)), end < length ? Long.toString(end) : ""));
    }

    private Future<Page> scan(String command, String from, int round, Function<Reply, List<JsonObject>> toRows) {
        // An empty first round means that matches are rare, so later rounds use a larger COUNT.
        String count = Integer.toString(round == 1 ? rows : 20 * rows);
        return node.ask(command, key, from, "MATCH", pattern, "COUNT", count).compose(reply -> {
            String next = Replies.bytes(Replies.at(reply, 0));
            List<JsonObject> found = toRows.apply(Replies.at(reply, 1));
            return found.isEmpty() && !next.equals("0") && round < SCAN_ROUNDS_MAX
                    ? scan(command, next, round + 1, toRows)
                    : Future.succeededFuture(new Page(found, next.equals("0") ? "" : next));
        });
    }

    private Future<Page> entries() {
        return node.ask("XRANGE", key, cursor, "+", "COUNT", Integer.toString(rows + 1))
                .map(reply -> new Page(
                        reply.elements().stream().limit(rows).map(Values::entry).toList(),
                        Replies.bytes(Replies.at(Replies.at(reply, rows), 0))));
    }

    private static JsonObject entry(Reply entry) {
        List<String> words = Replies.strings(Replies.at(entry, 1));
        return row(
                Replies.bytes(Replies.at(entry, 0)),
                IntStream.range(0, words.size() / 2)
                        .mapToObj(i -> words.get(2 * i) + " = " + words.get(2 * i + 1))
                        .collect(Collectors.joining("\n")));
    }

    private List<JsonObject> indexed(Reply reply) {
        List<String> elements = Replies.strings(reply);
        return IntStream.range(0, elements.size())
                .mapToObj(i -> row(Long.toString(position() + i), elements.get(i)))
                .toList();
    }

    private static List<JsonObject> paired(Reply reply) {
        return Replies.pairs(reply).entrySet().stream()
                .map(pair -> row(pair.getKey(), pair.getValue()))
                .toList();
    }

    private static JsonObject row(String name, String value) {
        return new JsonObject()
                .put("name", Escapes.abbreviated(name, PIECE_BYTES))
                .put("value", Escapes.text(value.substring(0, Math.min(value.length(), PIECE_BYTES))))
                .put("cut", name.length() > PIECE_BYTES || value.length() > PIECE_BYTES)
                .put("digest", sha1(value));
    }

    /** Computes the digest with which an edit identifies the value that it replaces. Lua scripts offer only SHA-1. */
    private static String sha1(String bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(ByteText.bytes(bytes)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
