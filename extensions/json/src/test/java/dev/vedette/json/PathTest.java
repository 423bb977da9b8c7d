package dev.vedette.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Seeded property tests of the path parser and the evaluation of paths. */
class PathTest {

    private final RandomJson json = new RandomJson();
    private final JsonServer server = new JsonServer();

    @Test
    void aPathSelectsTheSameValuesAsTheModel() {
        int selecting = 0;
        for (int run = 0; run < 100; run++) {
            JsonElement document = json.value(run % 4 == 0 ? 2000 : 60);
            server.set(document);
            for (int i = 0; i < 40; i++) {
                RandomPath path = RandomPath.of(json);
                JsonArray expected = new JsonArray();
                path.select().apply(document).forEachOrdered(expected::add);
                assertEquals(expected.toString(), server.text("JSON.GET", "k", path.text()), path.text());
                selecting += expected.isEmpty() ? 0 : 1;
            }
        }
        assertTrue(selecting > 500, "only " + selecting + " paths selected a value");
    }

    @Test
    void aDamagedPathIsEvaluatedOrRefused() {
        List<String> samples = List.of(
                ".a.b[0]",
                "a['b']..c.*",
                "$[?match(@.a, 'a+') || length(@) > count($..*)]",
                "$[?value(@.*)=~\"\\u0061{2}\"]");
        server.set("{\"a\":{\"b\":[1,\"aa\",{\"c\":[2]}]},\"b\":[\"aa\"]}");
        int refused = 0;
        for (int run = 0; run < 20_000; run++) {
            String valid =
                    run % 2 == 0 ? json.pick(samples) : RandomPath.of(json).text();
            String path = json.damage(valid, "$@.[](){}*?:,'\"\\u!=<>&|~-09 \0");
            if (server.run("JSON.GET", "k", path) instanceof Reply.Error(String message)) {
                assertTrue(message.startsWith("Error occurred on position ") || message.startsWith("ERR "), message);
                refused++;
            }
        }
        assertTrue(refused > 1000 && refused < 19_000, "refused " + refused);
    }
}
