package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.vedette.keyspace.ValueMemory;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Seeded property test: random updates grow and shrink a document, which must always equal a Gson tree. */
class DocumentModelTest {

    private final RandomJson json = new RandomJson();
    private final Random random = json.random;
    private final JsonServer server = new JsonServer();

    @Test
    void updatesMatchTheModelAndLeaveEarlierVersionsUnchanged() {
        long largest = 0;
        for (int run = 0; run < 9; run++) {
            JsonObject model = new JsonObject();
            model.add("array", new JsonArray());
            model.add("object", new JsonObject());
            for (int i = 0; run % 3 == 0 && i < 1200; i++) {
                model.getAsJsonArray("array").add(json.scalar());
                model.getAsJsonObject("object").add("m" + i, json.scalar());
            }
            server.set(model);
            for (int step = 0; step < 400; step++) {
                JsonValue held = (JsonValue) server.value();
                ValueMemory.Pin pin = random.nextBoolean() ? held.pin() : null;
                String before = server.get();
                String name = random.nextBoolean() ? "array" : "object";
                update(model.get(name), "$." + name, step % 200 < 100);
                String text = model.toString();
                assertEquals(text, server.get(), "run " + run + ", step " + step);
                if (pin != null) {
                    assertEquals(before, held.root().flatten().toString());
                    pin.close();
                }
                server.assertNoLeak();
                long bytes = text.getBytes(UTF_8).length;
                assertEquals(bytes, server.value().size());
                assertTrue(server.value().memoryBytes() <= 56 + 2 * bytes);
                assertTrue(bytes < 400 || server.offHeapBytes() > bytes * 0.9);
                largest = Math.max(largest, bytes);
            }
        }
        server.text("DEL", "k");
        assertEquals(0, server.offHeapBytes());
        assertTrue(largest > 20_000, "the largest document had " + largest + " bytes");
    }

    private JsonElement newValue() {
        if (random.nextInt(100) == 0) {
            return new JsonPrimitive(json.string(15_000));
        }
        return json.value(json.pick(List.of(1, 1, 1, 1, 1, 1, 5, 5, 20, 300)));
    }

    /** Returns 1, or sometimes a number that affects many chunks. */
    private int count() {
        return random.nextInt(4) == 0 ? random.nextInt(1, 20) : 1;
    }

    private static boolean isContainer(JsonElement value) {
        return value.isJsonArray() || value.isJsonObject();
    }

    private void update(JsonElement container, String path, boolean grows) {
        if (container.isJsonArray()) {
            updateArray(container.getAsJsonArray().asList(), path, grows);
        } else {
            updateObject(container.getAsJsonObject(), path, grows);
        }
    }

    private void updateArray(List<JsonElement> array, String path, boolean grows) {
        int at = random.nextInt(array.size() + 1);
        if (at == array.size() || (grows && random.nextBoolean())) {
            JsonElement first = newValue();
            JsonElement second = newValue();
            server.text("JSON.ARRINSERT", "k", path, at, first, second);
            array.addAll(at, List.of(first, second));
        } else if (isContainer(array.get(at)) && random.nextBoolean()) {
            update(array.get(at), path + "[" + at + "]", grows);
        } else if (grows) {
            array.set(at, newValue());
            server.text("JSON.SET", "k", path + "[" + (at - array.size()) + "]", array.get(at));
        } else {
            shrink(array, path, at);
        }
    }

    private void shrink(List<JsonElement> array, String path, int at) {
        int to = Math.min(array.size(), at + count());
        switch (random.nextInt(3)) {
            case 0 -> assertEquals(array.remove(at).toString(), server.text("JSON.ARRPOP", "k", path.substring(1), at));
            case 1 -> {
                assertEquals(Integer.toString(to - at), server.text("JSON.DEL", "k", path + "[" + at + ":" + to + "]"));
                array.subList(at, to).clear();
            }
            default -> {
                server.text("JSON.ARRTRIM", "k", path, to - at, -1);
                array.subList(0, to - at).clear();
            }
        }
    }

    private void updateObject(JsonObject object, String path, boolean grows) {
        String name = object.isEmpty() || (grows && random.nextBoolean()) ? json.string(4) : anyName(object);
        String member = path + "[" + new JsonPrimitive(name) + "]";
        if (object.has(name) && isContainer(object.get(name)) && random.nextBoolean()) {
            update(object.get(name), member, grows);
        } else if (random.nextBoolean()) {
            merge(object, path, grows);
        } else if (grows) {
            object.add(name, newValue());
            server.text("JSON.SET", "k", member, object.get(name));
        } else {
            assertEquals(object.remove(name) == null ? "0" : "1", server.text("JSON.DEL", "k", member));
        }
    }

    private String anyName(JsonObject object) {
        return json.pick(List.copyOf(object.keySet()));
    }

    private void merge(JsonObject object, String path, boolean grows) {
        JsonObject patch = new JsonObject();
        for (int i = 2 * count(); i > 0; i--) {
            if (grows || object.isEmpty()) {
                patch.add(json.string(4), json.scalar());
            } else {
                patch.add(anyName(object), null);
            }
        }
        server.text("JSON.MERGE", "k", path, patch);
        patch.asMap().forEach((name, value) -> {
            if (value.isJsonNull()) {
                object.remove(name);
            } else {
                object.add(name, value);
            }
        });
    }
}
