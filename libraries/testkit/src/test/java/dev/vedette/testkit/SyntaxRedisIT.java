package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.syntax.Quoting;
import dev.vedette.syntax.Words;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the parsers with a real redis-server on the same input. */
class SyntaxRedisIT {

    private static final int ROUNDS = 3000;

    @TempDir
    Path folder;

    private static String random(Random random, String bytes, int lengthMax) {
        return random.ints(random.nextInt(lengthMax + 1), 0, bytes.length())
                .mapToObj(i -> bytes.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private static byte[][] bytes(String... words) {
        return Arrays.stream(words).map(ByteText::bytes).toArray(byte[][]::new);
    }

    @Test
    void patternsMatchTheSameKeys() throws Exception {
        long seed = Round.seed();
        Random random = new Random(seed);
        try (RealRedis redis = RealRedis.start(folder)) {
            Set<String> keys = new HashSet<>(Set.of(""));
            for (int i = 0; i < 200; i++) {
                keys.add(random(random, "abz-]^\\\u0080\u00ff", 6));
            }
            for (String key : keys) {
                redis.command(bytes("set", key, "x"));
            }
            for (int i = 0; i < ROUNDS; i++) {
                String pattern = random(random, "aabz-[[]]^\\*?\u0080\u00ff", 9);
                Set<String> found = redis.command(bytes("keys", pattern)).elements().stream()
                        .map(key -> ByteText.of(((Reply.Bulk) key).bytes()))
                        .collect(Collectors.toSet());
                Set<String> ours = keys.stream()
                        .filter(key -> pattern.equals("*") || Glob.matches(pattern, key, false))
                        .collect(Collectors.toSet());
                assertEquals(found, ours, () -> Quoting.quote(pattern) + ", seed " + seed);
            }
        }
    }

    @Test
    void linesSplitIntoTheSameWords() throws Exception {
        long seed = Round.seed();
        Random random = new Random(seed);
        try (RealRedis redis = RealRedis.start(folder)) {
            Socket socket = redis.connect();
            for (int i = 0; i < ROUNDS; i++) {
                String line = random(random, "ab  \t\u000b\"\"\"\"''\\\\xfn0\u00ff", 14);
                Reply reply = answer(socket, "EVAL 'return ARGV' 0 " + line + "\r\n");
                List<String> found = reply.isError()
                        ? null
                        : reply.elements().stream()
                                .map(word -> ByteText.of(((Reply.Bulk) word).bytes()))
                                .toList();
                assertEquals(found, Words.split(line), () -> Quoting.quote(line) + ", seed " + seed);
                if (reply.isError()) {
                    // This error closes the connection.
                    socket.close();
                    socket = redis.connect();
                }
            }
            socket.close();
        }
    }

    private static Reply answer(Socket socket, String request) throws IOException, RespFormatException {
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(ByteText.bytes(request));
        RespDecoder decoder = new RespDecoder();
        byte[] chunk = new byte[8192];
        Reply reply = null;
        while (reply == null) {
            int got = socket.getInputStream().read(chunk);
            assertTrue(got > 0, "closed without an answer");
            decoder.feed(Buffer.buffer(Arrays.copyOf(chunk, got)));
            reply = decoder.next();
        }
        return reply;
    }

    @Test
    void everyByteIsQuotedTheSameWay() throws Exception {
        StringBuilder all = new StringBuilder();
        for (char c = 0; c < 256; c++) {
            all.append(c);
        }
        try (RealRedis redis = RealRedis.start(folder);
                Socket monitor = redis.connect()) {
            answer(monitor, "MONITOR\r\n");
            redis.command(bytes("echo", all.toString()));
            String shown = String.valueOf(answer(monitor, "").text());
            assertEquals("\"echo\" " + Quoting.quote(all.toString()), shown.substring(shown.indexOf("] ") + 2));
        }
    }
}
