package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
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
 *
 * Hash rows also have a {@code ttl} if the server supports field expiration. With {@code whole}, as for an export, pages are larger and no element is truncated.
 * {@link JsonTree}, {@link SeriesSummary}, {@link ElementSummary} and {@link SketchSummary} read the module types.
 */
public final class Values {

    /** The page size for strings, and the maximum number of bytes returned per element. */
    static final int PIECE_BYTES = 32 << 10;

    private static final int ROWS = 50;
    private static final int WHOLE_ROWS = 500;
    private static final int WHOLE_PIECE_BYTES = 4 << 20;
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
    private final boolean whole;

    private Values(NodeSession node, ApiRequest request) {
        this.node = node;
        this.request = request;
        this.key = Escapes.bytes(request.text("key"));
        this.cursor = request.text("cursor").isEmpty() ? "0" : Escapes.bytes(request.text("cursor"));
        this.pattern = request.text("match").isEmpty() ? "*" : Escapes.bytes(request.text("match"));
        this.whole = request.flag("whole");
        int rowsMax = whole ? WHOLE_ROWS : ROWS;
        this.rows = (int) request.number("rows", rowsMax, 1, rowsMax);
    }

    /**
     * Reads the page of the request's {@code key} that starts at {@code cursor}. Values of unknown module types have no rows.
     */
    public static Future<JsonObject> read(Nodes nodes, ApiRequest request) {
        return nodes.with(request, node -> new Values(node, request).read());
    }

    private Future<JsonObject> read() {
        return KeyFacts.of(node, List.of(key)).compose(found -> {
            if (found.isEmpty()) {
                throw new Refusal(404, Message.of("key.missing", "node", node.id()));
            }
            KeyFacts facts = found.getFirst();
            if (facts.type().equals(JsonTree.TYPE)) {
                return new JsonTree(node, key).read(request, position(), rows).map(facts.toJson()::mergeIn);
            } else if (facts.type().equals(SeriesSummary.TYPE)) {
                return SeriesSummary.read(node, key, request).map(facts.toJson()::mergeIn);
            } else if (ElementSummary.covers(facts.type())) {
                return ElementSummary.read(node, key, facts.type()).map(facts.toJson()::mergeIn);
            } else if (SketchSummary.covers(facts.type())) {
                return SketchSummary.read(node, key, facts.type()).map(facts.toJson()::mergeIn);
            }
            String lengthCommand = LENGTH_COMMANDS.get(facts.type());
            if (lengthCommand == null) {
                return Future.succeededFuture(facts.toJson());
            }
            return node.ask(lengthCommand, key)
                    .map(ReplyFields::number)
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
                range(
                        List.of("GETRANGE"),
                        whole ? WHOLE_PIECE_BYTES : PIECE_BYTES,
                        length,
                        reply -> List.of(row(cursor, ReplyFields.bytes(reply))));
            case "list" -> range(List.of("LRANGE"), rows, length, reply -> indexed(reply, length));
            case "hash" -> scan("HSCAN", cursor, 1, this::paired).compose(this::withFieldTtls);
            case "set" ->
                scan(
                        "SSCAN",
                        cursor,
                        1,
                        reply -> ReplyFields.strings(reply).stream()
                                .map(member -> row(member, ""))
                                .toList());
            case "zset" ->
                pattern.equals("*")
                        ? range(List.of("ZRANGE", "WITHSCORES"), rows, length, this::paired)
                        : scan("ZSCAN", cursor, 1, this::paired).compose(this::withCanonicalScores);
            case "stream" -> entries();
            default -> throw new IllegalArgumentException(type);
        };
    }

    /** Adds each field's TTL in milliseconds, or -1. A server without HPTTL replies with an error, and the rows stay as they are. */
    private Future<Page> withFieldTtls(Page page) {
        List<JsonObject> named = page.rows().stream()
                .filter(row -> whole || row.getString("name").length() < PIECE_BYTES)
                .toList();
        if (named.isEmpty()) {
            return Future.succeededFuture(page);
        }
        List<String> command = new ArrayList<>(List.of("HPTTL", key, "FIELDS", Integer.toString(named.size())));
        named.forEach(row -> command.add(Escapes.bytes(row.getString("name"))));
        return node.call(command).map(ttls -> {
            for (int i = 0; i < Math.min(named.size(), ttls.elements().size()); i++) {
                named.get(i).put("ttl", Math.max(-1, ReplyFields.number(ReplyFields.at(ttls, i))));
            }
            return page;
        });
    }

    /** Rereads the scores with ZSCORE, which edits compare. ZSCAN can print the same score with other digits. */
    private Future<Page> withCanonicalScores(Page page) {
        List<JsonObject> named =
                page.rows().stream().filter(row -> !row.getBoolean("cut")).toList();
        if (named.isEmpty()) {
            return Future.succeededFuture(page);
        }
        List<List<String>> commands = named.stream()
                .map(row -> List.of("ZSCORE", key, Escapes.bytes(row.getString("name"))))
                .toList();
        return node.pipeline(commands).map(scores -> {
            for (int i = 0; i < named.size(); i++) {
                String score = ReplyFields.bytes(scores.get(i));
                if (!scores.get(i).isError() && !score.isEmpty()) {
                    named.get(i).put("value", score).put("digest", sha1(score));
                }
            }
            return page;
        });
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
            String next = ReplyFields.bytes(ReplyFields.at(reply, 0));
            List<JsonObject> found = toRows.apply(ReplyFields.at(reply, 1));
            return found.isEmpty() && !next.equals("0") && round < SCAN_ROUNDS_MAX
                    ? scan(command, next, round + 1, toRows)
                    : Future.succeededFuture(new Page(found, next.equals("0") ? "" : next));
        });
    }

    private Future<Page> entries() {
        return node.ask("XRANGE", key, cursor, "+", "COUNT", Integer.toString(rows + 1))
                .map(reply -> new Page(
                        reply.elements().stream().limit(rows).map(this::entry).toList(),
                        ReplyFields.bytes(ReplyFields.at(ReplyFields.at(reply, rows), 0))));
    }

    private JsonObject entry(Reply entry) {
        List<String> words = ReplyFields.strings(ReplyFields.at(entry, 1));
        return row(ReplyFields.bytes(ReplyFields.at(entry, 0)), entryText(entry))
                .put("fields", whole ? words.stream().map(Escapes::text).toList() : null);
    }

    /** Returns the fields of a stream entry, one per line. */
    static String entryText(Reply entry) {
        List<String> words = ReplyFields.strings(ReplyFields.at(entry, 1));
        return IntStream.range(0, words.size() / 2)
                .mapToObj(i -> words.get(2 * i) + " = " + words.get(2 * i + 1))
                .collect(Collectors.joining("\n"));
    }

    private List<JsonObject> indexed(Reply reply, long length) {
        List<String> elements = ReplyFields.strings(reply);
        String guard = PositionGuard.ofListPage(position(), elements, length);
        return IntStream.range(0, elements.size())
                .mapToObj(
                        i -> row(Long.toString(position() + i), elements.get(i)).put("guard", guard))
                .toList();
    }

    private List<JsonObject> paired(Reply reply) {
        return ReplyFields.pairs(reply).entrySet().stream()
                .map(pair -> row(pair.getKey(), pair.getValue()))
                .toList();
    }

    private JsonObject row(String name, String value) {
        int bytesMax = whole ? Integer.MAX_VALUE : PIECE_BYTES;
        return new JsonObject()
                .put("name", Escapes.abbreviated(name, bytesMax))
                .put("value", Escapes.text(value.substring(0, Math.min(value.length(), bytesMax))))
                .put("cut", name.length() > bytesMax || value.length() > bytesMax)
                .put("digest", sha1(value));
    }

    /** Computes the digest with which an edit identifies the value that it replaces. Lua scripts offer only SHA-1. */
    static String sha1(String bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(ByteText.bytes(bytes)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
