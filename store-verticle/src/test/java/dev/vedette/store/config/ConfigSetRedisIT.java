package dev.vedette.store.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.testkit.RealRedis;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares CONFIG SET with a real redis-server. Every shared directive gets values within and beyond its bounds, with
 * and without units, and of one or several tokens. Both servers must accept or reject the same values, with the same
 * error, and return the same value afterwards.
 */
class ConfigSetRedisIT {

    private static final List<String> VALUES = List.of(
            "",
            " ",
            "abc",
            "0",
            "1",
            "-1",
            "2",
            "-2",
            "10",
            "07",
            "+5",
            "1.5",
            "1 ",
            " 1",
            "0x10",
            "1k",
            "1kb",
            "1Mb",
            "64mb",
            "2gb",
            "1b",
            "1tb",
            "1 mb",
            "-1mb",
            "5%",
            "100%",
            "101%",
            "-5%",
            "%",
            "yes",
            "no",
            "YES",
            "No",
            "maybe",
            "on",
            "true",
            "99",
            "100",
            "101",
            "500",
            "501",
            "1000",
            "1001",
            "1023",
            "1024",
            "65535",
            "65536",
            "1048575",
            "1048576",
            "2147483647",
            "2147483648",
            "-2147483648",
            "-2147483649",
            "4294967295",
            "4294967296",
            "9223372036854775807",
            "9223372036854775808",
            "18446744073709551615",
            "18446744073709551616",
            "everysec",
            "ALWAYS",
            "notice",
            "debug",
            "local",
            "allkeys-lru",
            "volatile-ttl",
            "swapdb",
            "disabled",
            "resetchannels",
            "clients",
            "relative",
            "panic",
            "hostname",
            "default",
            "save nosave",
            "now force",
            "now  force",
            "save",
            "KEA",
            "Kx$",
            "Kq",
            "900 1",
            "900",
            "0 1",
            "900 -1",
            "60 1 30 2",
            "900 1 ",
            "normal 0 0 0",
            "replica 512mb 64mb 60",
            "slave 1mb 1mb -1",
            "pubsub 1mb 1mb",
            "other 1 2 3",
            "pubsub x 1 1",
            "50 99.9",
            "50 x",
            "50 -1",
            "0 200 800",
            "0 200",
            "0 2001 0",
            "a 0 0",
            "a/b",
            "dump-1.rdb",
            "a b",
            "h_st",
            "{title} {port}",
            "{title",
            "{none}",
            "192.0.2.7");

    /**
     * These get only invalid values, because a valid one would close the connection or change the listening address.
     */
    private static final Map<String, List<String>> REFUSED_ONLY = Map.of(
            "port", List.of("", "abc", "-1", "65536", "1k"),
            "tls-port", List.of("", "abc", "-1", "65536"),
            "maxmemory-clients", List.of("", "abc", "101%", "-5%", "%", "1tb", "-1", "1.5%", "5 %"),
            "maxclients", List.of("", "abc", "0", "-1", "4294967296", "1k"),
            "bind", List.of("1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17"));

    /** The intended differences, by directive, or by directive and value. */
    private static final Map<String, String> DIFFERENT = Map.of(
            "activedefrag", "taken as by a redis-server with jemalloc, which Debian's is not; it has nothing to do",
            "appendonly", "there is no append-only file",
            "tls-cluster", "Redis reads certificates; a server without sockets does not",
            "tls-replication", "Redis reads certificates; a server without sockets does not",
            "watchdog-period", "Redis raises it to what hz allows; here it has nothing to do",
            "latency-tracking-info-percentiles 0x10", "nobody writes percentiles in hexadecimal");

    @TempDir
    Path folder;

    private final MemoryClient ours = new MemoryServer("save \"\"", "enable-debug-command local").client();

    private static String text(Reply reply) {
        return reply instanceof Reply.Error(String text) ? "-" + text : reply.toString();
    }

    private static Reply ask(Socket redis, String... words) throws IOException, RespFormatException {
        redis.getOutputStream()
                .write(RespEncoder.commandBytes(Arrays.stream(words)
                        .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                        .toArray(byte[][]::new)));
        return Objects.requireNonNull(new RespDecoder().next(redis.getInputStream()));
    }

    private static String shown(Reply map) {
        List<Reply> pair = map.elements();
        return pair.size() < 2
                ? "unknown"
                : new String(((Reply.Bulk) pair.get(1)).bytes(), StandardCharsets.ISO_8859_1);
    }

    /** Values that consist of event classes since Redis 8 added {@code o}, {@code c} and {@code a}. */
    private static final List<String> NEWER_EVENT_CLASSES = List.of("no", "on", "local", "hostname");

    /** Returns true if both refuse a value, and our error lists Redis 7.0's choices plus those of newer servers. */
    private static boolean offersMore(String expected, String actual) {
        return expected.contains("one of the following")
                        && List.of(actual.split(",? ", -1)).containsAll(List.of(expected.split(",? ", -1)))
                || expected.endsWith("KEtmdn'.") && actual.equals(expected.replace("KEtmdn'", "KEtmdnocaSTIV'"));
    }

    private Reply askOurs(String... words) {
        return Objects.requireNonNull(ours.command(words));
    }

    @Test
    void bothTakeAndRefuseTheSame() throws Exception {
        Map<String, String> wrong = new LinkedHashMap<>();
        int compared = 0;
        try (RealRedis server = RealRedis.start(folder);
                Socket redis = server.connect()) {
            for (Directive directive : Directives.ALL) {
                String name = directive.name();
                if (shown(ask(redis, "CONFIG", "GET", name)).equals("unknown") || DIFFERENT.containsKey(name)) {
                    continue;
                }
                compared++;
                for (String value : REFUSED_ONLY.getOrDefault(name, VALUES)) {
                    if (DIFFERENT.containsKey(name + " " + value)
                            || name.equals("notify-keyspace-events") && NEWER_EVENT_CLASSES.contains(value)) {
                        continue;
                    }
                    String expected = text(ask(redis, "CONFIG", "SET", name, value));
                    String actual = text(askOurs("CONFIG", "SET", name, value));
                    if (expected.equals(actual) && !expected.startsWith("-")) {
                        expected = shown(ask(redis, "CONFIG", "GET", name));
                        actual = shown(askOurs("CONFIG", "GET", name));
                    }
                    if (!expected.equals(actual) && !offersMore(expected, actual)) {
                        wrong.put(name + " '" + value + "'", "\n  Redis: " + expected + "\n  here:  " + actual + "\n");
                    }
                }
            }
        }
        assertEquals(Map.of(), wrong);
        assertTrue(compared > 150, compared + " compared");
    }

    @Test
    void bothRefuseTheSameCommands() throws Exception {
        List<String[]> commands = List.of(
                new String[] {"CONFIG", "SET"},
                new String[] {"CONFIG", "SET", "hz"},
                new String[] {"CONFIG", "SET", "hz", "10", "timeout"},
                new String[] {"CONFIG", "SET", "none", "1"},
                new String[] {"CONFIG", "SET", "hz", "x", "none", "1"},
                new String[] {"CONFIG", "SET", "hz", "10", "HZ", "20"},
                new String[] {"CONFIG", "SET", "slave-priority", "1", "replica-priority", "2"},
                new String[] {"CONFIG", "SET", "hz", "20", "Timeout", "x"},
                new String[] {"CONFIG", "SET", "Databases", "1"},
                new String[] {"CONFIG", "SET", "DBFilename", "x"},
                new String[] {"CONFIG", "GET", "hz"},
                new String[] {"CONFIG", "GET"});
        try (RealRedis server = RealRedis.start(folder);
                Socket redis = server.connect()) {
            for (String[] command : commands) {
                assertEquals(text(ask(redis, command)), text(askOurs(command)), String.join(" ", command));
            }
        }
    }
}
