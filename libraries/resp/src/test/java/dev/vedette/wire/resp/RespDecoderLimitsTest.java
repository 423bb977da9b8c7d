package dev.vedette.wire.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RespDecoderLimitsTest {

    private final RespDecoder decoder = new RespDecoder(10, 100, 30);

    @Test
    void repliesAtTheLimitsAreSeparatedForEveryChunkSize() throws RespFormatException {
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
        List<Reply> expected = new ArrayList<>();
        for (String reply : replies) {
            decoder.feed(Buffer.buffer(reply));
            expected.add(decoder.next());
        }
        for (int size = 1; size <= stream.length(); size++) {
            List<Reply> found = new ArrayList<>();
            for (int start = 0; start < stream.length(); start += size) {
                decoder.feed(stream.getBuffer(start, Math.min(start + size, stream.length())));
                for (Reply reply = decoder.next(); reply != null; reply = decoder.next()) {
                    found.add(reply);
                }
            }
            assertEquals(expected, found, "chunks of " + size);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "$11;, 1, a bulk string of at most 10 bytes",
        "$9223372036854775807;, 1, a bulk string of at most 10 bytes",
        "*101;, 1, at most 100 elements",
        "*51;, 2, at most 100 elements",
        "%51;, 1, at most 100 elements",
        "%9223372036854775807;, 1, at most 100 elements",
        "*1;, 65, nested deeper than 64",
        "+, 31, longer than 30 bytes",
        "$9223372036854775808;, 1, expected an integer",
        "$, 25, longer than 22 bytes",
        "$-2;, 1, expected a bulk string",
        "*;, 1, expected an integer",
        "*+1;, 1, expected a length",
        "$1;abc, 1, does not end in CRLF",
        "HTTP/1.1, 1, unknown reply type"
    })
    void anInvalidReplyIsRefusedBeforeItsContentArrives(String start, int repeats, String problem) {
        decoder.feed(Buffer.buffer(start.repeat(repeats).replace(";", "\r\n")));
        RespFormatException refusal = assertThrows(RespFormatException.class, decoder::next);
        assertTrue(refusal.toString().contains(problem), refusal.toString());
    }
}
