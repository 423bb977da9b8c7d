package dev.vedette.console.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Covers the replies that Vedette does not send. {@code SearchPageIT} covers Vedette's. */
class IndexJsonTest {

    private static Reply array(Object... values) {
        return new Reply.Array(Stream.of(values)
                .map(value -> switch (value) {
                    case Reply reply -> reply;
                    case Integer number -> new Reply.Int(number);
                    default -> (Reply) new Reply.Bulk(ByteText.bytes(value.toString()));
                })
                .toList());
    }

    @Test
    void redisReportsMebibytesAndOnlyItsLastFailure() {
        Reply errors =
                array("indexing failures", 2, "last indexing error", "Invalid", "last indexing error key", "k\0");
        JsonObject index = IndexJson.of(
                "books",
                array(
                        "total_index_memory_sz_mb",
                        "0.5",
                        "indexing",
                        1,
                        "percent_indexed",
                        "0.25",
                        "Index Errors",
                        errors));

        assertEquals(512 << 10, index.getLong("memory"));
        assertEquals(true, index.getBoolean("indexing"));
        assertEquals(0.25, index.getDouble("progress"));
        assertEquals(
                List.of(JsonObject.of("key", "k\\x00", "reason", "Invalid")),
                index.getJsonArray("failedKeys").getList());
    }

    @Test
    void missingNumbersAreUnknown() {
        JsonObject index = IndexJson.of(
                "books",
                array(
                        "num_docs",
                        "nan",
                        "Index Errors",
                        array("indexing failures", 0, "last indexing error key", "N/A")));

        assertEquals(-1, index.getLong("documents"));
        assertEquals(-1, index.getLong("memory"));
        assertEquals(List.of(), index.getJsonArray("failedKeys").getList());
    }

    @Test
    void anErrorAffectsOnlyItsIndex() {
        assertEquals(
                JsonObject.of("name", "books", "error", "NOPERM no access"),
                IndexJson.of("books", new Reply.Error("NOPERM no access")));
    }
}
