package dev.vedette.console.text;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The English message templates. {@code {name}} inserts a parameter, and {@code {name|one|other}} picks a plural form in which {@code #} is the number. */
final class Catalog {
    private static final String RESOURCE = "/vedette-console/messages/en.json";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)(?:\\|([^|}]*)\\|([^|}]*))?}");
    private static final JsonObject TEMPLATES = load();

    private Catalog() {}

    /** Fills in a template; throws {@link IllegalArgumentException} if the code or a parameter is missing. */
    static String render(String code, Map<String, String> parameters) {
        String template = TEMPLATES.getString(code);
        if (template == null) {
            throw new IllegalArgumentException("no message " + code + " in " + RESOURCE);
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

    private static JsonObject load() {
        try (InputStream in = Objects.requireNonNull(Catalog.class.getResourceAsStream(RESOURCE), RESOURCE)) {
            return new JsonObject(Buffer.buffer(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
