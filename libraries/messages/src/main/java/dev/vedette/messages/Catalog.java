package dev.vedette.messages;

import dev.vedette.file.Resources;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The message templates. {@code {name}} inserts a parameter, and {@code {name|one|other}} picks a plural form in which {@code #} is the number. */
public final class Catalog {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)(?:\\|([^|}]*)\\|([^|}]*))?}");
    private static final JsonObject TEMPLATES = new JsonObject(templates("en"));

    private Catalog() {}

    /** Fills in a template; throws {@link IllegalArgumentException} if the code or a parameter is missing. */
    static String render(String code, Map<String, String> parameters) {
        String template = TEMPLATES.getString(code);
        if (template == null) {
            throw new IllegalArgumentException("no message " + code + " in en.json");
        }
        return PLACEHOLDER.matcher(template).replaceAll(match -> {
            String value = parameters.get(match.group(1));
            if (value == null) {
                throw new IllegalArgumentException("message " + code + " needs the parameter " + match.group(1));
            }
            return Matcher.quoteReplacement(
                    match.group(2) == null
                            ? value
                            : match.group(value.equals("1") ? 2 : 3).replace("#", value));
        });
    }

    static boolean has(String code) {
        return TEMPLATES.containsKey(code);
    }

    static boolean uses(String code, String parameter) {
        String template = TEMPLATES.getString(code, "");
        return template.contains("{" + parameter + "}") || template.contains("{" + parameter + "|");
    }

    /** Returns the templates of {@code en} or {@code zh} as JSON. Blocks. */
    public static Buffer templates(String language) {
        try (InputStream in = Resources.open(Catalog.class, language + ".json")) {
            return Buffer.buffer(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
