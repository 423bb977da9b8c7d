package dev.vedette.system.security;

import static dev.vedette.system.security.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Sends the inputs of Redis's advisories (see SECURITY.md) to one server, which must reply and stay intact. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // JUnit's lifecycle methods set the fields.
class AdvisoriesIT {

    private static final String MAX = Long.toString(Long.MAX_VALUE);
    private static final String MIN = Long.toString(Long.MIN_VALUE);

    private Deployment nodes;
    private Node server;
    private TestClient client;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        nodes = new Deployment(directory);
        server = nodes.start(Node.Kind.SERVER, "enable-debug-command yes", "save \"\"");
    }

    @AfterAll
    void stop() {
        nodes.kill();
    }

    @BeforeEach
    void connect() throws IOException {
        client = server.connect();
        client.text("FLUSHALL");
    }

    @AfterEach
    void theServerIsIntact() throws IOException {
        try (TestClient open = client) {
            assertEquals("PONG", open.text("PING"));
            assertEquals("OK", open.text("DEBUG", "RELOAD"));
        }
        assertFalse(server.log().contains("Exception"), server.log());
    }

    private Reply run(String command) throws IOException {
        Reply reply = client.call(command.split(" "));
        assertFalse(reply.isError(), command + ": " + reply);
        return reply;
    }

    /** CVE-2022-31144, CVE-2022-35951. */
    @Test
    void xautoclaim() throws IOException {
        run("XGROUP CREATE s g 0 MKSTREAM");
        for (int id = 1; id <= 5; id++) {
            run("XADD s " + id + " f v");
        }
        run("XREADGROUP GROUP g a STREAMS s >");
        run("XDEL s 1 2 3 4");
        assertEquals(
                1,
                run("XAUTOCLAIM s g b 0 0 COUNT 1").elements().get(2).elements().size());
        assertRefused("COUNT", client, "XAUTOCLAIM s g b 0 0 COUNT 8070450532247928833");
    }

    /** CVE-2022-35977. */
    @Test
    void hugeOffsets() throws IOException {
        assertRefused("exceeds maximum", client, "SETRANGE k " + MAX + " x");
        run("RPUSH l 1 2 3");
        assertEquals(1, run("SORT l LIMIT 2 " + MAX).elements().size());
        assertEquals(0, run("SORT_RO l LIMIT " + MAX + " " + MAX).elements().size());
    }

    /** CVE-2022-36021, CVE-2024-31228. */
    @Test
    void pathologicalPatterns() throws IOException {
        run("SET " + "a".repeat(50_000) + " v");
        assertEquals(List.of(), run("KEYS " + "a*".repeat(40) + "b").elements());
        run("KEYS " + "*?".repeat(50_000));
    }

    /** CVE-2023-22458, CVE-2023-25155. */
    @Test
    void hugeRandomCounts() throws IOException {
        run("HSET h f v");
        run("ZADD z 1 m");
        run("SADD s m");
        for (String command : List.of(
                "HRANDFIELD h -" + MAX + " WITHVALUES",
                "ZRANDMEMBER z -" + MAX + " WITHSCORES",
                "HRANDFIELD h " + MIN,
                "ZRANDMEMBER z " + MIN,
                "SRANDMEMBER s " + MIN)) {
            assertRefused("out of range", client, command);
        }
    }

    /** CVE-2023-28425, CVE-2023-28856. */
    @Test
    void repeatedKeysAndInfiniteIncrements() throws IOException {
        run("MSETNX k 1 k 2");
        assertEquals("2", run("GET k").text());
        assertRefused("", client, "HINCRBYFLOAT h f +inf");
        assertEquals("0", run("EXISTS h").text());
    }

    /** CVE-2023-36824. */
    @Test
    void manyKeys() throws IOException {
        assertEquals(
                301,
                run("COMMAND GETKEYS ZUNIONSTORE d 300" + " k".repeat(300))
                        .elements()
                        .size());
    }

    /** CVE-2023-41053. */
    @Test
    void sortRoObeysKeyPermissions() throws IOException {
        run("RPUSH mine 1");
        run("ACL SETUSER limited on nopass ~mine +sort_ro");
        try (TestClient limited = server.connect()) {
            limited.text("AUTH", "limited", "any");
            assertRefused("NOPERM", limited, "SORT_RO other");
            assertRefused("denied", limited, "SORT_RO mine GET other*");
            assertRefused("denied", limited, "SORT_RO mine BY other*");
        }
    }

    /** CVE-2024-31227, CVE-2024-51741. */
    @Test
    void malformedSelectors() throws IOException {
        for (String rule : List.of("%~", "%~k", "(%~k)", "%", "(%)", "%X~k", "(~a")) {
            assertRefused("", client, "ACL SETUSER odd " + rule);
        }
        client.call("ACL", "SETUSER", "odd", "%R");
        run("ACL LIST");
    }

    /** CVE-2025-32023: run lengths that overflow the register index. */
    @Test
    void corruptHyperLogLog() throws IOException {
        String sparse = "HYLL\1\0\0\0" + "\0".repeat(7) + "\u0080" + "\u007f\u00ff".repeat(0x20000) + "\u0080";
        client.call(bytes("SET"), bytes("h"), bytes(sparse));
        for (String command : List.of("PFCOUNT h", "PFCOUNT h h", "PFMERGE d h", "PFDEBUG GETREG h")) {
            assertRefused("INVALIDOBJ", client, command);
        }
    }

    /** CVE-2025-62507. */
    @Test
    void xackdelWithManyIds() throws IOException {
        run("XGROUP CREATE s g 0 MKSTREAM");
        for (String command : List.of("XACKDEL s g", "XDELEX s")) {
            String[] words = (command + " IDS 10000" + " 1-1".repeat(10_000)).split(" ");
            assertEquals(10_000, client.call(words).elements().size());
        }
    }

    /** CVE-2025-67733. */
    @Test
    void repliesCannotBeInjected() throws IOException {
        for (String script : List.of(
                "error(ARGV[1])",
                "error(redis.error_reply(ARGV[1]))",
                "return redis.error_reply(ARGV[1])",
                "return redis.status_reply(ARGV[1])",
                "return redis.call(ARGV[1])")) {
            client.call("EVAL", script, "0", "X\r\n+INJECTED");
            assertEquals("PONG", client.text("PING"), script);
        }
        for (String command : List.of("", "CLIENT ", "CONFIG SET ", "ACL SETUSER a ", "XGROUP CREATECONSUMER s ")) {
            client.call((command + "X\r\n+INJECTED y").split(" "));
            assertEquals("PONG", client.text("PING"), command);
        }
    }

    /** CVE-2026-25243, CVE-2026-66373. */
    @Test
    void damagedRestorePayloads() throws IOException {
        run("DEBUG SET-SKIP-CHECKSUM-VALIDATION 1");
        run("XGROUP CREATE s g 0 MKSTREAM");
        for (String consumer : List.of("a", "b")) {
            run("XADD s 0-* f v");
            run("XREADGROUP GROUP g " + consumer + " STREAMS s >");
        }
        // Consumer b's pending entry 0-2 becomes 0-1, which consumer a owns.
        String dump = String.valueOf(run("DUMP s").byteText());
        int id = dump.lastIndexOf("\0".repeat(15) + "\2");
        byte[] shared = bytes(dump);
        shared[id + 15] = 1;
        assertTrue(restore(shared).isError());
        assertFalse(restore(bytes(dump)).isError());

        run("HSET h a 1 b two");
        run("ZADD z 1 a 2.5 b");
        run("RPUSH l 1 two");
        run("SADD i 1 2");
        for (String key : List.of("s", "h", "z", "l", "i")) {
            byte[] payload = bytes(String.valueOf(run("DUMP " + key).byteText()));
            for (int at = 0; at < payload.length; at++) {
                for (int value : new int[] {0, 0x7f, 0x80, 0xff}) {
                    byte[] damaged = Arrays.copyOf(payload, payload.length);
                    damaged[at] = (byte) value;
                    if (!restore(damaged).isError()) {
                        run("DEBUG DIGEST-VALUE copy");
                    }
                }
            }
        }
    }

    private Reply restore(byte[] payload) throws IOException {
        return client.call(bytes("RESTORE"), bytes("copy"), bytes("0"), payload, bytes("REPLACE"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
