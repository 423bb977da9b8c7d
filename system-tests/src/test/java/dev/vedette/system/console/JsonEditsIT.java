package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit of a JSON document saves the typed text to the value that was shown, or is refused. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JsonEditsIT {

    private final VedetteDeployment redis = VedetteDeployment.start();
    private final String node = redis.master().address();
    private final ConsoleClient console = ConsoleClient.start(new ConsoleOptions().withNodes(List.of(node)));

    @AfterAll
    void stop() {
        console.close();
        redis.close();
    }

    private String send(String... command) {
        return TestClient.text(redis.master().port(), command);
    }

    private JsonObject firstChild(String path) throws Exception {
        return ConsoleClient.rows(console.expect(200, "keys/value", node, "key", "k", "path", path), "rows")
                .getFirst();
    }

    private JsonObject edit(int status, String action, JsonObject row, String value) throws Exception {
        JsonObject request = action.equals("add")
                ? row.copy()
                        .put("path", row.getString("name"))
                        .put("container", row.getString("kind"))
                        .put("name", "new")
                : row;
        return console.edit(status, node, action, "ReJSON-RL", request, value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replace | $[0]      | [{"paid":false,"id":1},{"paid":false,"id":2}] | [{"paid":false,"id":2},{"paid":false,"id":3}]
        remove  | $         | [0,0,1]                                       | [0,1,0]
        remove  | $.a[0].b  | {"a":[{"b":[0],"id":1}]}                      | {"a":[{"b":[0],"id":2}]}
        replace | $["[7]"]  | {"[7]":[0,0]}                                 | {"[7]":[0]}
        add     | $         | [{"id":1},{"id":2}]                           | [{"id":2}]
        add     | $         | [[1],[2]]                                     | [[2]]
        """)
    void aShiftedArrayIsNotEdited(String action, String parent, String shown, String shifted) throws Exception {
        send("JSON.SET", "k", "$", shown);
        JsonObject row = firstChild(parent);
        send("JSON.SET", "k", "$", shifted);
        assertTrue(edit(409, action, row, "7").getString("error").contains("has changed"));
        assertEquals(shifted, send("JSON.GET", "k"));
        edit(200, action, firstChild(parent), "7");
        assertNotEquals(shifted, send("JSON.GET", "k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "C:\\x62in\\", "a\r\nb", "\\n", "\"][0]['", "*", "张\u200b"})
    void namesAndStringsAreKeptExactly(String text) throws Exception {
        send("JSON.SET", "k", "$", JsonObject.of(text, JsonArray.of(0)).encode());
        String array = firstChild("$").getString("name");
        edit(200, "replace", firstChild(array), Json.encode(text));
        JsonObject saved = firstChild(array);
        edit(200, "replace", saved, saved.getString("value"));
        assertEquals(JsonObject.of(text, JsonArray.of(text)), new JsonObject(send("JSON.GET", "k")));
    }

    @Test
    void textThatWouldChangeIsRefused() throws Exception {
        send("JSON.SET", "k", "$", "[0]");
        edit(400, "replace", firstChild("$"), "123456789012345678901234567890");
        edit(409, "replace", firstChild("$"), "\"C:\\x62in\"");
        edit(200, "replace", firstChild("$"), "18446744073709551615");
        assertEquals("[18446744073709551615]", send("JSON.GET", "k"));
    }

    @Test
    void anArrayThatIsTooLargeToCheckIsReadOnly() throws Exception {
        send("JSON.SET", "k", "$", JsonArray.of(0, "x".repeat(13 << 20)).encode());
        assertTrue(edit(409, "replace", firstChild("$"), "1").getString("error").contains("Use the shell"));
    }
}
