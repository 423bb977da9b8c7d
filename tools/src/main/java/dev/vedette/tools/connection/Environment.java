package dev.vedette.tools.connection;

import dev.vedette.net.ToolVariables;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The environment variables that supply the defaults of the connection options. An empty variable counts as unset. */
public record Environment(Map<String, String> variables) {

    public static final Environment NONE = new Environment(Map.of());

    /** The variables whose values a printed command has as options. */
    static final List<String> IN_ARGUMENTS = List.of(
            ToolVariables.NODE,
            ToolVariables.SENTINEL,
            ToolVariables.USER,
            ToolVariables.PASSWORD_FILE,
            ToolVariables.TLS,
            ToolVariables.CACERT,
            ToolVariables.CERT,
            ToolVariables.KEY,
            ToolVariables.KEY_PASSWORD_FILE);

    private static final List<String> LOGIN = List.of(
            ToolVariables.USER,
            ToolVariables.PASSWORD,
            ToolVariables.PASSWORD_FILE,
            ToolVariables.SENTINEL_USER,
            ToolVariables.SENTINEL_PASSWORD_FILE);

    public static Environment ofProcess() {
        return new Environment(System.getenv());
    }

    public boolean namesNode() {
        return has(ToolVariables.NODE);
    }

    @Nullable
    String text(String name) {
        String value = variables.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    boolean has(String name) {
        return text(name) != null;
    }

    /** Returns the flag's value, or else the variable's. */
    @Nullable
    String or(@Nullable String flag, String name) {
        return flag != null ? flag : text(name);
    }

    /** Returns the flag's file, or else the variable's. */
    @Nullable
    Path orFile(@Nullable Path flag, String name) {
        String value = text(name);
        return flag != null || value == null ? flag : BytePath.of(ByteText.encode(value));
    }

    /** Returns the items of a comma-separated list. */
    List<String> list(String name) {
        return Stream.of(variables.getOrDefault(name, "").split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** A certificate file turns TLS on, unless {@link ToolVariables#TLS} turns it off. */
    boolean usesTls() throws ToolException {
        String value = text(ToolVariables.TLS);
        return switch (value == null ? null : value.toLowerCase(Locale.ROOT)) {
            case null -> has(ToolVariables.CACERT) || has(ToolVariables.CERT);
            case "yes", "true", "1" -> true;
            case "no", "false", "0" -> false;
            default -> throw ToolException.usage(ToolVariables.TLS + " must be yes or no, not '" + value + "'");
        };
    }

    Environment withoutLogin() {
        Map<String, String> rest = new HashMap<>(variables);
        LOGIN.forEach(rest::remove);
        return new Environment(rest);
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "Environment";
    }
}
