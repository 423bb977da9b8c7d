package dev.vedette.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyGuardTest {

    private final ReplyGuard guard = new ReplyGuard(new ReplyLimits(10, 100, 30));

    @Test
    void repliesAtTheLimitsAreSeparatedForEveryChunkSize() throws ProtocolException {
        List<String> replies = Stream.of(
                        "+;",
                        "-" + "e".repeat(28) + ";",
                        "$-1;",
                        "*-1;",
                        "*0;",
                        "$0;;",
                        "$10;*1;$9;ab;",
                        "*100;" + ":1;".repeat(100),
                        "*1;".repeat(64) + ":1;",
                        "*2;*1;*0;$1;a;",
                        "%1;+k;~2;_;#t;",
                        "*2;|1;+k;+v;,1.5;=5;txt:a;")
                .map(reply -> reply.replace(";", "\r\n"))
                .toList();
        Buffer stream = Buffer.buffer(String.join("", replies));
        for (int size = 1; size <= stream.length(); size++) {
            List<String> found = new ArrayList<>();
            for (int start = 0; start < stream.length(); start += size) {
                guard.feed(stream.getBuffer(start, Math.min(start + size, stream.length())));
                while (guard.hasReply()) {
                    found.add(guard.takeReply().toString());
                }
            }
            assertEquals(replies, found, "chunks of " + size);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "$11;, 1, at most 10 bytes in a bulk string",
        "$9223372036854775807;, 1, at most 10 bytes in a bulk string",
        "*101;, 1, at most 100 elements",
        "*51;, 2, at most 100 elements",
        "%51;, 1, at most 100 elements",
        "%9223372036854775807;, 1, at most 100 elements",
        "*1;, 65, at most 64 nested arrays",
        "+, 31, at most 30 bytes in a line",
        "$9223372036854775808;, 1, invalid length",
        "$, 25, invalid length",
        "$-2;, 1, invalid length",
        "*;, 1, invalid length",
        "*+1;, 1, invalid length",
        "$1;ab, 1, does not end in CRLF",
        "HTTP/1.1, 1, unknown reply type"
    })
    void anInvalidReplyIsRefusedBeforeItsContentArrives(String start, int repeats, String problem)
            throws ProtocolException {
        guard.feed(Buffer.buffer(start.repeat(repeats).replace(";", "\r\n")));
        ProtocolException refusal = assertThrows(ProtocolException.class, guard::hasReply);
        assertTrue(refusal.toString().endsWith(problem), refusal.toString());
    }
}
