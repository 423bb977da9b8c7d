package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One change to a key, as a single atomic command.
 *
 * <p>The page may show a stale value from a replica. An overwrite or a removal is therefore a compare-and-set script, which checks
 * the master's value against the digest of the displayed one. WATCH is unsuitable because it covers the whole key and
 * fails on any busy hash.
 *
 * @param command the command to send, one byte per char
 * @param effect what the command does, for the page and the audit log: the plain command that a script guards
 * @param unchanged the reason for a reply of 0 or nil, as in the audit log and in the message codes {@code edit.REASON}; empty if such a reply means success
 */
record Edit(List<String> command, List<String> effect, String unchanged) {

    /** The reply of HEXPIRE and HPERSIST for a missing field. */
    private static final long NO_SUCH_FIELD = -2;

    /** The reply of a script whose key has shifted, has another type or is missing. */
    private static final long SHIFTED = -3;

    /** The reply of a script whose key is missing. */
    static final long NO_SUCH_KEY = -4;

    private static final String STALE = "changed";
    private static final String GONE = "missing";
    private static final String TAKEN = "exists";

    /** The Lua expression that reads an element as {@link Values} does, by type. It is false if the element is missing. */
    private static final Map<String, String> READS = Map.of(
            "string",
            "redis.call('GETRANGE', key, name, name + " + (Values.PIECE_BYTES - 1) + ")",
            "list",
            "redis.call('LINDEX', key, name)",
            "hash",
            "redis.call('HGET', key, name)",
            "set",
            "redis.call('SISMEMBER', key, name) == 1 and ''",
            "zset",
            "redis.call('ZSCORE', key, name)",
            JsonTree.TYPE,
            "redis.call('JSON.GET', key, name)",
            "stream",
            """
            (function()
              local entry, lines = redis.call('XRANGE', key, name, name, 'COUNT', 1)[1], {}
              if not entry then return false end
              for i = 2, #entry[2], 2 do lines[i / 2] = entry[2][i - 1] .. ' = ' .. entry[2][i] end
              return table.concat(lines, string.char(10))
            end)()""");

    Edit(List<String> command, String unchanged) {
        this(command, command, unchanged);
    }

    /** Builds the edit from the request's {@code action}, {@code type}, {@code key}, {@code name} and {@code value}. */
    static Edit of(ApiRequest request) {
        String key = field(request, "key");
        return switch (request.text("action")) {
            case "create" -> create(request, key);
            case "add" ->
                request.text("type").equals(JsonTree.TYPE)
                        ? addToDocument(request, key)
                        : ifKeyExists(addition(request, key), TAKEN);
            case "replace" -> replace(request, key);
            case "remove" -> remove(request, key);
            case "rename" -> new Edit(List.of("RENAMENX", key, field(request, "name")), TAKEN);
            case "delete" -> new Edit(List.of("UNLINK", key), GONE);
            case "expire" -> {
                long seconds = request.number("seconds", 0, 1, Integer.MAX_VALUE);
                yield seconds == 0
                        ? ifKeyExists(List.of("PERSIST", key), "")
                        : new Edit(List.of("EXPIRE", key, Long.toString(seconds)), GONE);
            }
            case "expire-field" -> {
                long seconds = request.number("seconds", 0, 1, Integer.MAX_VALUE);
                String name = elementName(request);
                yield new Edit(
                        seconds == 0
                                ? List.of("HPERSIST", key, "FIELDS", "1", name)
                                : List.of("HEXPIRE", key, Long.toString(seconds), "FIELDS", "1", name),
                        GONE);
            }
            default -> throw unknown();
        };
    }

    private static Edit create(ApiRequest request, String key) {
        if (request.text("type").equals("string")) {
            return new Edit(List.of("SET", key, field(request, "value"), "NX"), TAKEN);
        }
        if (request.text("type").equals(JsonTree.TYPE)) {
            return new Edit(List.of("JSON.SET", key, JsonTree.ROOT, value(request), "NX"), TAKEN);
        }
        return ifAllowed("redis.call('EXISTS', KEYS[1]) == 0", addition(request, key), TAKEN);
    }

    /** An addition would recreate a key that has expired, without its TTL. */
    private static Edit ifKeyExists(List<String> command, String unchanged) {
        return ifAllowed("redis.call('EXISTS', KEYS[1]) == 0 and " + NO_SUCH_KEY + " or true", command, unchanged);
    }

    /** Builds a script that runs the command if the Lua expression is true, and otherwise returns its value. */
    private static Edit ifAllowed(String check, List<String> command, String unchanged) {
        String script = "local allowed = " + check
                + " if allowed ~= true then return allowed end return redis.pcall(unpack(ARGV))";
        return new Edit(
                Stream.concat(Stream.of("EVAL", script, "1", command.get(1)), command.stream())
                        .toList(),
                command,
                unchanged);
    }

    private static List<String> addition(ApiRequest request, String key) {
        return switch (request.text("type")) {
            case "list" -> List.of("RPUSH", key, field(request, "value"));
            case "hash" -> List.of("HSETNX", key, field(request, "name"), field(request, "value"));
            case "set" -> List.of("SADD", key, field(request, "name"));
            case "zset" -> List.of("ZADD", key, "NX", value(request), field(request, "name"));
            case "stream" ->
                Stream.concat(
                                Stream.of("XADD", key, "*"),
                                text(request, "value").lines().flatMap(Edit::streamField))
                        .toList();
            default -> throw unknown();
        };
    }

    /** Adds to the object or array at the request's {@code path}. */
    private static Edit addToDocument(ApiRequest request, String key) {
        String path = field(request, "path");
        String value = value(request);
        PositionGuard position = PositionGuard.inDocument(request.text("guard"), path);
        return switch (request.text("container")) {
            case "object" -> {
                String member = JsonTree.memberPath(path, field(request, "name"));
                List<String> set = List.of("JSON.SET", key, member, value, "NX");
                yield new Edit(
                        position.equals(PositionGuard.NONE)
                                ? set
                                : script(
                                        "JSON.SET",
                                        JsonTree.TYPE,
                                        List.of(key, member, value, ""),
                                        position,
                                        "return redis.pcall('JSON.SET', key, name, value, 'NX')"),
                        set,
                        TAKEN);
            }
            // The script turns an empty list of matches into nil.
            case "array" ->
                new Edit(
                        script("JSON.ARRAPPEND", JsonTree.TYPE, List.of(key, path, value, ""), position, """
                    local lengths = redis.pcall('JSON.ARRAPPEND', key, name, value)
                    return lengths.err and lengths or lengths[1]"""),
                        List.of("JSON.ARRAPPEND", key, path, value),
                        GONE);
            default -> throw unknown();
        };
    }

    private static Stream<String> streamField(String line) {
        String[] pair = line.split(" ?= ?", 2);
        if (pair.length != 2) {
            throw new Refusal(400, Message.of("edit.bad-fields"));
        }
        return Stream.of(pair).map(Escapes::bytes);
    }

    private static Edit replace(ApiRequest request, String key) {
        if (request.flag("cut")) {
            throw truncated();
        }
        String value = value(request);
        String name = elementName(request);
        return switch (request.text("type")) {
            case "string" -> guarded(request, value, List.of("SET", key, value, "at", "offset", name), """
                    if #value == #old then redis.call('SETRANGE', key, name, value) return 1 end
                    local all = redis.call('GET', key)
                    redis.call('SET', key, all:sub(1, name) .. value .. all:sub(name + #old + 1), 'KEEPTTL')""");
            case "list" ->
                guarded(request, value, List.of("LSET", key, name, value), "redis.call('LSET', key, name, value)");
            // HSET clears a field's TTL on servers with field expiration, so the script restores it.
            case "hash" -> guarded(request, value, List.of("HSET", key, name, value), """
                    local expiry = redis.pcall('HPEXPIRETIME', key, 'FIELDS', 1, name)[1] or -1
                    redis.call('HSET', key, name, value)
                    if expiry > 0 then redis.call('HPEXPIREAT', key, expiry, 'FIELDS', 1, name) end""");
            case "set" ->
                guarded(
                        request,
                        value,
                        List.of("SREM", key, name, "and", "SADD", key, value),
                        "if name ~= value then redis.call('SADD', key, value) redis.call('SREM', key, name) end");
            case "zset" ->
                guarded(request, value, List.of("ZADD", key, value, name), "redis.call('ZADD', key, value, name)");
            case JsonTree.TYPE -> guarded(request, value, List.of("JSON.SET", key, name, value), """
                    local set = redis.pcall('JSON.SET', key, name, value)
                    if not set or set.err then return set end""");
            default -> throw unknown();
        };
    }

    private static Edit remove(ApiRequest request, String key) {
        return switch (request.text("type")) {
            // No command removes by index, so the script sets the element to a unique value and removes that.
            case "list" ->
                guarded(
                        request,
                        UUID.randomUUID().toString(),
                        List.of("LREM", key, "at", "index", elementName(request)),
                        "redis.call('LSET', key, name, value) redis.call('LREM', key, 1, value)");
            case "hash" -> removeByName(request, key, "HDEL");
            case "set" -> new Edit(List.of("SREM", key, elementName(request)), GONE);
            case "zset" -> removeByName(request, key, "ZREM");
            case JsonTree.TYPE ->
                guarded(
                        request,
                        "",
                        List.of("JSON.DEL", key, elementName(request)),
                        "redis.call('JSON.DEL', key, name)");
            case "stream" -> removeByName(request, key, "XDEL");
            default -> throw unknown();
        };
    }

    /** A request without a {@code digest} removes the element whatever its value. */
    private static Edit removeByName(ApiRequest request, String key, String command) {
        List<String> removal = List.of(command, key, elementName(request));
        return request.text("digest").isEmpty()
                ? new Edit(removal, GONE)
                : guarded(request, "", removal, "redis.call('" + command + "', key, name)");
    }

    /** Builds a compare-and-set script for the request's element. */
    private static Edit guarded(ApiRequest request, String value, List<String> effect, String write) {
        String key = effect.get(1);
        String type = request.text("type");
        String name = elementName(request);
        PositionGuard position = switch (type) {
            case "list" -> PositionGuard.inList(request.text("guard"));
            case JsonTree.TYPE -> PositionGuard.inDocument(request.text("guard"), name);
            default -> PositionGuard.NONE;
        };
        return new Edit(
                script(
                        effect.getFirst(),
                        type,
                        List.of(key, name, value, field(request, "digest")),
                        position,
                        """
                local old = %s
                if not old or redis.sha1hex(old) ~= digest then return 0 end
                %s
                return 1""".formatted(READS.get(type), write)),
                effect,
                STALE);
    }

    /**
     * Builds an EVAL that runs {@code body} if the key has this type and has not shifted. The title comes first because the
     * slow log truncates scripts.
     *
     * @param arguments the script's {@code key}, {@code name}, {@code value} and {@code digest}
     */
    private static List<String> script(
            String title, String type, List<String> arguments, PositionGuard position, String body) {
        String script =
                """
                --[[ %s, if unchanged ]] local key, name, value, digest = KEYS[1], ARGV[1], ARGV[2], ARGV[3]
                local guard = {unpack(ARGV, 4)}
                if redis.call('TYPE', key).ok ~= '%s' or not (%s) then return %s end
                %s""".formatted(title, type, position.condition(), SHIFTED, body).replace('\n', ' ');
        return Stream.of(List.of("EVAL", script, "1"), arguments, position.arguments())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns why this reply means that nothing was written; empty if the edit succeeded. */
    String refusal(Reply reply) {
        if (ReplyFields.number(reply) == SHIFTED) {
            return STALE;
        } else if (ReplyFields.number(reply) == NO_SUCH_KEY) {
            return GONE;
        }
        return reply instanceof Reply.Null
                        || ReplyFields.number(reply) == 0
                        || ReplyFields.number(ReplyFields.at(reply, 0)) == NO_SUCH_FIELD
                ? unchanged
                : "";
    }

    /** Refuses a truncated name, which could be the whole name of another element. */
    private static String elementName(ApiRequest request) {
        String name = field(request, "name");
        if (request.flag("cut") && name.length() > Values.PIECE_BYTES) {
            throw truncated();
        }
        return name;
    }

    private static String value(ApiRequest request) {
        return switch (request.text("type")) {
            case JsonTree.TYPE -> ExactNumbers.json(Escapes.jsonBytes(text(request, "value")));
            case "zset" -> ExactNumbers.score(field(request, "value"));
            default -> field(request, "value");
        };
    }

    private static String field(ApiRequest request, String name) {
        return Escapes.bytes(text(request, name));
    }

    /** Returns a required field. A missing field must not default to the empty string, which is a valid key or value. */
    private static String text(ApiRequest request, String name) {
        if (!(request.body().getValue(name) instanceof String text)) {
            throw new Refusal(400, Message.of("request.missing-field", "name", name));
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new Refusal(400, Message.of("edit.bad-unicode", "name", name));
        }
        return text;
    }

    private static Refusal truncated() {
        return new Refusal(409, Message.of("edit.truncated"));
    }

    private static Refusal unknown() {
        return new Refusal(400, Message.of("edit.unknown"));
    }
}
