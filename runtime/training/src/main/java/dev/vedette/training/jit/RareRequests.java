package dev.vedette.training.jit;

import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Sends uncommon requests during the warm-up: inline commands, errors, missing keys, large values. If the JIT has never
 * seen such a path, the first real occurrence deoptimizes the code. At low request rates, it then stays interpreted for
 * minutes.
 */
final class RareRequests {

    private static final int LARGE_BYTES = 100_000;
    private static final int LONG_PIPELINE = 300;
    /** How long to wait for the server to read the previous write. Enough on a moderately loaded host. */
    private static final long READ_MILLIS = 2;

    /**
     * The number of error replies expected from a master. A replica also rejects all writes, which warms up that path.
     */
    static final int EXPECTED_ERRORS = 5;

    /** A script that uses the table, string, cjson, cmsgpack, struct and bit libraries. */
    private static final String SCRIPT =
            "local t = {redis.call('get', KEYS[1]), redis.pcall('lpush', KEYS[1], 1).err, 1.5}"
                    + " table.sort({3, 2, 1}, function(a, b) return a < b end)"
                    + " local c = cjson.decode(cjson.encode(t)) local m = cmsgpack.unpack(cmsgpack.pack(t))"
                    + " return {#c, #m, struct.unpack('I', struct.pack('I', bit.band(7, 3))), redis.sha1hex(ARGV[1]),"
                    + " string.gsub('abc', 'b', 'd'), {ok = 'fine'}}";

    private static final List<String> COMMANDS = List.of(
            "GET nothing",
            "MGET nothing number",
            "LPUSH elements a b",
            "GET elements",
            "NOSUCHCOMMAND",
            "GET",
            "SET number 12",
            "STRLEN number",
            "APPEND number a",
            "STRLEN number",
            "SET soon gone EX 100",
            "SET soon 1 PX 100000",
            "GET soon",
            "SET large " + "v".repeat(LARGE_BYTES),
            "STRLEN large",
            "GET large",
            "DEL large soon nothing",
            "MULTI",
            "INCR count",
            "EXEC",
            "EVAL \"" + SCRIPT + "\" 1 number 12",
            "EVAL \"return redis.call('get')\" 0",
            "FUNCTION LOAD REPLACE \"#!lua name=library\\nredis.register_function('f', function(keys) return #keys end)\"",
            "FCALL f 1 number",
            "HELLO 3",
            "GET nothing",
            "HELLO 2");

    private final int port;
    private final Duration timeout;
    private final String password;
    private int errors;

    /** Creates a runner for the server at a loopback port. */
    RareRequests(int port, Duration timeout, String password) {
        this.port = port;
        this.timeout = timeout;
        this.password = password;
    }

    /**
     * Sends each request once and returns the number of error replies. Blocks until done, and leaves some keys behind.
     */
    int play() throws IOException, InterruptedException {
        errors = 0;
        try (RawConnection client = connect()) {
            client.write("PING\r\n");
            count(client);
            for (String command : COMMANDS) {
                ask(client, command);
            }
            sendSplitCommand(client);
            sendLongPipeline(client);
            blockAndSubscribe(client);
            client.write("*1\r\n$-4\r\n");
            count(client);
        }
        return errors;
    }

    private void ask(RawConnection client, String command) throws IOException {
        client.send(Objects.requireNonNull(Words.split(command)));
        count(client);
    }

    /** Reads the next reply and counts it if it is an error. */
    private void count(RawConnection client) throws IOException {
        if (client.reply().isError()) {
            errors++;
        }
    }

    private void sendSplitCommand(RawConnection client) throws IOException, InterruptedException {
        client.write("*3\r\n$3\r\nSET\r\n$6\r");
        TimeUnit.MILLISECONDS.sleep(READ_MILLIS);
        client.write("\nnumber\r\n$2\r\n12\r\n");
        count(client);
    }

    private void sendLongPipeline(RawConnection client) throws IOException {
        client.sendAll(Collections.nCopies(LONG_PIPELINE, List.of("SET", "number", "v".repeat(100))));
        for (int i = 0; i < LONG_PIPELINE; i++) {
            count(client);
        }
    }

    private void blockAndSubscribe(RawConnection other) throws IOException, InterruptedException {
        try (RawConnection client = connect()) {
            client.send(List.of("BLPOP", "queue", "1"));
            TimeUnit.MILLISECONDS.sleep(READ_MILLIS);
            ask(other, "RPUSH queue a");
            count(client);
            ask(client, "SUBSCRIBE channel");
            ask(other, "PUBLISH channel a");
            count(client);
        }
    }

    private RawConnection connect() throws IOException {
        RawConnection client = RawConnection.loopback(port, timeout);
        client.login(null, password);
        return client;
    }
}
