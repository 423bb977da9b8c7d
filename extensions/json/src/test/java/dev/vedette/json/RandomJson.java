package dev.vedette.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Random;

/** Generates documents as Gson trees, whose text is canonical. {@code -Dvedette.sim.seed} sets the seed. */
final class RandomJson {

    private static final List<String> PIECES = List.of(
            "a", "b", "c", "é", "€", "😀", "\"", "\\", "\n", "\0", "#", ",", ":", "]", "}", "[", "{", " ", "'", "/");

    final Random random = new Random(Long.getLong("vedette.sim.seed", 1));

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    String string(int piecesMax) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(piecesMax + 1); i > 0; i--) {
            text.append(pick(PIECES));
        }
        return text.toString();
    }

    JsonElement scalar() {
        return switch (random.nextInt(8)) {
            case 0 -> JsonNull.INSTANCE;
            case 1 -> new JsonPrimitive(random.nextBoolean());
            case 2 -> new JsonPrimitive(random.nextInt(-800, 800) / 8.0);
            case 3, 4 -> new JsonPrimitive(random.nextInt(-5, 100));
            default -> new JsonPrimitive(string(random.nextInt(20) == 0 ? 300 : 4));
        };
    }

    /** Returns a document with at most about this many values. */
    JsonElement value(int size) {
        if (size <= 1) {
            return scalar();
        }
        int count = random.nextInt(1 + (random.nextBoolean() ? size : Math.min(size, 4)));
        JsonArray array = new JsonArray();
        JsonObject object = new JsonObject();
        for (int i = 0; i < count; i++) {
            JsonElement child = value(size / count - random.nextInt(2));
            array.add(child);
            object.add(string(count < 10 ? 1 : 3), child);
        }
        return random.nextBoolean() ? array : object;
    }

    /** Inserts, removes or replaces a few characters. */
    String damage(String text, String alphabet) {
        StringBuilder damaged = new StringBuilder(text);
        for (int i = random.nextInt(1, 3); i > 0; i--) {
            int at = random.nextInt(damaged.length() + 1);
            int from = random.nextInt(alphabet.length());
            damaged.replace(at, at + random.nextInt(2), alphabet.substring(from, from + random.nextInt(2)));
        }
        return damaged.toString();
    }
}
