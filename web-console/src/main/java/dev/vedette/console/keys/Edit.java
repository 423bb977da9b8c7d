package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.text.Message;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One change to a key, as a single atomic command.
 *
 * <p>The page may show a stale value from a replica. An overwrite is therefore a compare-and-set script, which checks
 * the master's value against the digest of the displayed one. WATCH is unsuitable because it covers the whole key and
 * fails on any busy hash.
 *
 * @param command the command to send, one byte per char
 * @param unchanged the reason for a reply of 0 or nil, as in the audit log and in the message codes {@code edit.REASON}; empty if such a reply means success
 */
record Edit(List<String> command, String unchanged) {

    /** The reply of HEXPIRE and HPERSIST for a missing field. */
    static final long NO_SUCH_FIELD = -2;

    private static final String STALE = "changed";
    private static final String GONE = "missing";
    private static final String TAKEN = "exists";
    private static final String READ_JSON = "redis.call('JSON.GET', key, name)";

    /** Builds the edit from the request's {@code action}, {@code type}, {@code key}, {@code name} and {@code value}. */
    static Edit of(ApiRequest request) {
        String key = field(request, "key");
        return switch (request.text("action")) {
            case "create" -> create(request, key);
            case "add" -> add(request, key);
            case "replace" -> replace(request, key);
            case "remove" -> remove(request, key);
            case "rename" -> new Edit(List.of("RENAMENX", key, field(request, "name")), TAKEN);
            case "delete" -> new Edit(List.of("UNLINK", key), GONE);
            case "expire" -> {
                long seconds = request.number("seconds", 0, 1, Integer.MAX_VALUE);
                yield seconds == 0
                        ? new Edit(List.of("PERSIST", key), "")
                        : new Edit(List.of("EXPIRE", key, Long.toString(seconds)), GONE);
            }
            case "expire-field" -> {
                long seconds = request.number("seconds", 0, 1, Integer.MAX_VALUE);
                String name = field(request, "name");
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
            return new Edit(List.of("JSON.SET", key, JsonTree.ROOT, field(request, "value"), "NX"), TAKEN);
        }
        List<String> eval =
                List.of("EVAL", "return redis.call('EXISTS', KEYS[1]) == 0 and redis.call(unpack(ARGV))", "1", key);
        return new Edit(
                Stream.concat(eval.stream(), add(request, key).command.stream()).toList(), TAKEN);
    }

    private static Edit add(ApiRequest request, String key) {
        if (request.text("type").equals(JsonTree.TYPE)) {
            return addToDocument(request, key);
        }
        return new Edit(
                switch (request.text("type")) {
                    case "list" -> List.of("RPUSH", key, field(request, "value"));
                    case "hash" -> List.of("HSETNX", key, field(request, "name"), field(request, "value"));
                    case "set" -> List.of("SADD", key, field(request, "name"));
                    case "zset" -> List.of("ZADD", key, "NX", field(request, "value"), field(request, "name"));
                    case "stream" ->
                        Stream.concat(
                                        Stream.of("XADD", key, "*"),
                                        request.text("value").lines().flatMap(Edit::streamField))
                                .toList();
                    default -> throw unknown();
                },
                TAKEN);
    }

    /** Adds to the object or array at the request's {@code path}. */
    private static Edit addToDocument(ApiRequest request, String key) {
        String path = field(request, "path");
        String value = field(request, "value");
        return switch (request.text("container")) {
            case "object" ->
                new Edit(
                        List.of("JSON.SET", key, JsonTree.memberPath(path, field(request, "name")), value, "NX"),
                        TAKEN);
            // The script turns an empty list of matches into nil.
            case "array" ->
                new Edit(
                        List.of(
                                "EVAL",
                                "return redis.call('JSON.ARRAPPEND', KEYS[1], ARGV[1], ARGV[2])[1]",
                                "1",
                                key,
                                path,
                                value),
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
        String value = field(request, "value");
        return switch (request.text("type")) {
            case "string" ->
                guarded(
                        request,
                        key,
                        value,
                        "splice string",
                        "redis.call('TYPE', key).ok == 'string' and redis.call('GETRANGE', key, name, name + %d)"
                                .formatted(Values.PIECE_BYTES - 1),
                        """
                    if #value == #old then redis.call('SETRANGE', key, name, value) return 1 end
                    local all = redis.call('GET', key)
                    redis.call('SET', key, all:sub(1, name) .. value .. all:sub(name + #old + 1), 'KEEPTTL')""");
            case "list" ->
                guarded(
                        request,
                        key,
                        value,
                        "LSET",
                        "redis.call('LINDEX', key, name)",
                        "redis.call('LSET', key, name, value)");
            // HSET clears a field's TTL on servers with field expiration, so the script restores it.
            case "hash" -> guarded(request, key, value, "HSET", "redis.call('HGET', key, name)", """
                    local expiry = redis.pcall('HPEXPIRETIME', key, 'FIELDS', 1, name)[1] or -1
                    redis.call('HSET', key, name, value)
                    if expiry > 0 then redis.call('HPEXPIREAT', key, expiry, 'FIELDS', 1, name) end""");
            case "set" ->
                guarded(
                        request,
                        key,
                        value,
                        "SADD and SREM",
                        "redis.call('SISMEMBER', key, name) == 1 and ''",
                        "if name ~= value then redis.call('SADD', key, value) redis.call('SREM', key, name) end");
            case "zset" ->
                guarded(
                        request,
                        key,
                        value,
                        "ZADD",
                        "redis.call('ZSCORE', key, name)",
                        "redis.call('ZADD', key, value, name)");
            case JsonTree.TYPE -> guarded(request, key, value, "JSON.SET", READ_JSON, """
                    local set = redis.pcall('JSON.SET', key, name, value)
                    if set.err then return set end""");
            default -> throw unknown();
        };
    }

    private static Edit remove(ApiRequest request, String key) {
        String name = field(request, "name");
        return switch (request.text("type")) {
            // No command removes by index, so the script sets the element to a unique value and removes that.
            case "list" ->
                guarded(
                        request,
                        key,
                        UUID.randomUUID().toString(),
                        "LREM by index",
                        "redis.call('LINDEX', key, name)",
                        "redis.call('LSET', key, name, value) redis.call('LREM', key, 1, value)");
            case "hash" -> new Edit(List.of("HDEL", key, name), GONE);
            case "set" -> new Edit(List.of("SREM", key, name), GONE);
            case "zset" -> new Edit(List.of("ZREM", key, name), GONE);
            case JsonTree.TYPE -> guarded(request, key, "", "JSON.DEL", READ_JSON, "redis.call('JSON.DEL', key, name)");
            case "stream" -> new Edit(List.of("XDEL", key, name), GONE);
            default -> throw unknown();
        };
    }

    /**
     * Builds a compare-and-set script. The title comes first because the audit log and the slow log truncate scripts.
     */
    private static Edit guarded(ApiRequest request, String key, String value, String title, String read, String write) {
        String script = """
                --[[ %s, if unchanged ]] local key, name, value = KEYS[1], ARGV[1], ARGV[2]
                local old = %s
                if not old or redis.sha1hex(old) ~= ARGV[3] then return 0 end
                %s
                return 1""".formatted(title, read, write).replace('\n', ' ');
        return new Edit(
                List.of("EVAL", script, "1", key, field(request, "name"), value, field(request, "digest")), STALE);
    }

    /**
     * Returns a required field. A missing field must not default to the empty string, which is a valid key or value.
     */
    private static String field(ApiRequest request, String name) {
        if (request.body().getValue(name) instanceof String text) {
            return Escapes.bytes(text);
        }
        throw new Refusal(400, Message.of("request.missing-field", "name", name));
    }

    private static Refusal unknown() {
        return new Refusal(400, Message.of("edit.unknown"));
    }
}
