package dev.vedette.system.peers;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Seeded commands with long and nested replies, alone and inside transactions and scripts. Hashes, sets and Lua maps have
 * one element, because their order is undefined.
 */
final class ReplyWorkload {

    private static final List<String> WRITES = List.of(
            "SET string value",
            "SET string value GET",
            "MSET string value string value",
            "APPEND string value",
            "SETRANGE string number value",
            "SETRANGE body 2500000 value",
            "SET body long",
            "GETDEL string",
            "HSET hash field value",
            "RPUSH list value number value",
            "LSET list 0 value",
            "LPOP list 4",
            "ZADD zset number value",
            "ZPOPMIN zset 2",
            "SADD set member",
            "XADD stream MAXLEN 4 0-* field value");

    private static final List<String> READS = List.of(
            "GET string",
            "GET body",
            "GET body",
            "MGET body string",
            "MGET string missing string",
            "GETRANGE string number -2",
            "ECHO value",
            "TTL string",
            "HGETALL hash",
            "HGETALL missing",
            "HMGET hash field missing",
            "HSCAN hash 0",
            "LRANGE list 0 4",
            "LPOS list missing COUNT 0",
            "LPOP missing 1",
            "ZRANGE zset 0 2 WITHSCORES",
            "ZRANGEBYSCORE zset number +inf LIMIT 0 3",
            "SMEMBERS set",
            "XRANGE stream - +",
            "XREVRANGE stream + - COUNT 2",
            "XREAD COUNT 2 STREAMS stream 0",
            "KEYS missing*",
            "LLEN hash");

    private static final List<String> LUA_VALUES = List.of(
            "{}",
            "{{}, {{}}}",
            "7",
            "true",
            "false",
            "{double = 1.5}",
            "{ok = 'fine'}",
            "{err = 'ERR in the middle'}",
            "{big_number = '12345678901234567890123'}",
            "{set = {member = true}}",
            "{verbatim_string = {format = 'txt', string = ('text'):rep(30000)}}",
            "(function() local t = {} for i = 1, 9000 do t[i] = {i, ('x'):rep(i % 600)} end return t end)()");

    private static final int MAX_DEPTH = 3;

    private final Random random;
    private final byte[] noise = new byte[6 << 20];

    ReplyWorkload(long seed) {
        random = new Random(seed);
        random.nextBytes(noise);
    }

    List<byte[][]> writes() {
        return Stream.generate(() -> command(pick(WRITES))).limit(4).toList();
    }

    /** Returns commands that read everything that the workload can write. */
    static List<byte[][]> readsOfAllData() {
        return Stream.of(
                        "MGET string0 string1 body",
                        "HGETALL hash0",
                        "HGETALL hash1",
                        "LRANGE list 0 -1",
                        "ZRANGE zset 0 -1 WITHSCORES",
                        "SMEMBERS set",
                        "XRANGE stream - +",
                        "DBSIZE")
                .map(read ->
                        Stream.of(read.split(" ")).map(ReplyWorkload::bytes).toArray(byte[][]::new))
                .toList();
    }

    /** Returns a mix of commands, scripts and transactions. */
    List<byte[][]> pipeline() {
        List<byte[][]> commands = new ArrayList<>();
        for (int left = random.nextInt(1, 6); left > 0; left--) {
            if (random.nextInt(4) == 0) {
                commands.addAll(transaction("PING"));
            } else {
                commands.add(commandOrScript());
            }
        }
        return commands;
    }

    /** Returns a transaction that ends with the given command. */
    List<byte[][]> transaction(String last) {
        List<byte[][]> commands = new ArrayList<>();
        commands.add(command("MULTI"));
        Stream.generate(this::commandOrScript).limit(random.nextInt(8)).forEach(commands::add);
        commands.add(command(last));
        commands.add(command("EXEC"));
        return commands;
    }

    /** Returns a command's text, with the length in place of each long argument. */
    static String describe(byte[][] command) {
        return Stream.of(command)
                .map(each -> each.length < 1000 ? new String(each, StandardCharsets.US_ASCII) : each.length + "B")
                .collect(Collectors.joining(" "));
    }

    private byte[][] commandOrScript() {
        if (random.nextBoolean()) {
            return anyCommand();
        }
        List<byte[]> arguments = new ArrayList<>();
        String source = "redis.setresp(" + random.nextInt(2, 4) + ") return " + expression(0, arguments);
        arguments.addAll(0, List.of(bytes("EVAL"), bytes(source), bytes("0")));
        return arguments.toArray(byte[][]::new);
    }

    /** Returns a Lua expression, and appends the ARGV elements that it uses. */
    private String expression(int depth, List<byte[]> arguments) {
        if (depth < MAX_DEPTH && random.nextInt(8) < (depth == 0 ? 7 : 3)) {
            if (random.nextInt(5) == 0) {
                return "{map = {name = " + expression(depth + 1, arguments) + "}}";
            }
            StringJoiner table = new StringJoiner(", ", "{", "}");
            for (int left = random.nextInt(1, 5); left > 0; left--) {
                table.add(expression(depth + 1, arguments));
            }
            return table.toString();
        }
        if (random.nextInt(3) == 0) {
            return pick(LUA_VALUES);
        }
        int first = arguments.size() + 1;
        arguments.addAll(List.of(anyCommand()));
        return "redis.pcall(unpack(ARGV, " + first + ", " + arguments.size() + "))";
    }

    private byte[][] anyCommand() {
        return command(pick(random.nextInt(5) == 0 ? WRITES : READS));
    }

    private byte[][] command(String template) {
        return Stream.of(template.split(" ")).map(this::argument).toArray(byte[][]::new);
    }

    private byte[] argument(String token) {
        return switch (token) {
            case "string", "hash" -> bytes(token + random.nextInt(2));
            case "number" -> bytes(Integer.toString(random.nextInt(100)));
            case "value" -> value();
            case "long" -> noise(random.nextInt(2 << 20, 6 << 20));
            default -> bytes(token);
        };
    }

    /** Returns up to 5 MB. Many lengths are near a power of two, where buffers fill and thresholds apply. */
    private byte[] value() {
        int length = switch (random.nextInt(8)) {
            case 0 -> random.nextInt(1 << 20, 5 << 20);
            case 1, 2, 3 -> (1 << random.nextInt(13, 22)) + random.nextInt(-16, 3);
            case 4, 5 -> random.nextInt(300_000);
            default -> random.nextInt(100);
        };
        return noise(length);
    }

    private byte[] noise(int length) {
        int from = random.nextInt(noise.length - length);
        return Arrays.copyOfRange(noise, from, from + length);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
