package dev.vedette.messages;

import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/**
 * A text for the user. Scripts and webhooks get the English text; the page translates the code and parameters.
 *
 * @param code the key in the message catalogs; empty for text that is never translated, such as a server's error
 * @param parameters strings or nested messages, as JSON; must not be modified
 * @param text the English text; may quote nodes and keys, so it must not be rendered as markup
 */
public record Message(String code, JsonObject parameters, String text) {
    public static final Message NONE = verbatim("");

    private static final String FIELD = "messages";

    /** Creates a message from alternating parameter names and values. A value may be another message. */
    public static Message of(String code, Object... namesAndValues) {
        JsonObject parameters = new JsonObject();
        Map<String, String> english = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            String name = (String) namesAndValues[i];
            Object value = namesAndValues[i + 1];
            english.put(name, value.toString());
            parameters.put(
                    name, value instanceof Message nested && !nested.code.isEmpty() ? nested.json() : value.toString());
        }
        parameters.getMap().keySet().removeIf(name -> !Catalog.uses(code, name));
        return new Message(code, parameters, Catalog.render(code, english).strip());
    }

    public static boolean exists(String code) {
        return Catalog.has(code);
    }

    public static Message verbatim(String text) {
        return new Message("", new JsonObject(), text);
    }

    /** Appends another sentence, unless it is empty. */
    public Message and(Message next) {
        return next.isEmpty() ? this : of("text.sentences", "first", this, "second", next);
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /** Stores the English text in {@code field}, and the code and parameters in {@code messages.field}. Returns the target. */
    public JsonObject putInto(JsonObject target, String field) {
        if (!code.isEmpty() && !text.isEmpty()) {
            target.put(FIELD, target.getJsonObject(FIELD, new JsonObject()).put(field, json()));
        }
        return target.put(field, text);
    }

    /** The inverse of {@link #putInto}. A field that an older version wrote has no code and stays in English. */
    public static Message read(JsonObject source, String field) {
        String text = source.getString(field, "");
        JsonObject coded = source.getJsonObject(FIELD, new JsonObject()).getJsonObject(field);
        return coded == null
                ? verbatim(text)
                : new Message(coded.getString("code", ""), coded.getJsonObject("parameters", new JsonObject()), text);
    }

    private JsonObject json() {
        return JsonObject.of("code", code, "parameters", parameters);
    }

    @Override
    public String toString() {
        return text;
    }
}
