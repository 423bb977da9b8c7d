package dev.vedette.console.api;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** Redacts passwords in the commands and settings that the console displays or records. */
@ApiStatus.Internal
public final class Secrets {

    private static final String HIDDEN = "(redacted)";
    private static final Pattern SECRET_SETTING =
            Pattern.compile("(?i)[\\w-]{0,64}(pass|password|secret)|masterauth|primaryauth");
    private static final Pattern ACL_PASSWORD = Pattern.compile("(^|\\s)[<>#!]");

    private Secrets() {}

    public static boolean isSecretSetting(String name) {
        return SECRET_SETTING.matcher(name).matches();
    }

    /** Replaces each argument that can be a password. It may take data for one, so use {@code CommandTable.redact}. */
    public static List<String> hide(List<String> command) {
        return IntStream.range(0, command.size())
                .mapToObj(i -> i > 0 && isSecret(command, i) ? HIDDEN : command.get(i))
                .toList();
    }

    private static boolean isSecret(List<String> command, int index) {
        return switch (command.getFirst().toUpperCase(Locale.ROOT)) {
            case "AUTH" -> true;
            case "HELLO" -> index > 2 || follows(command, index, 1, "AUTH");
            case "MIGRATE" ->
                follows(command, index, 1, "AUTH")
                        || follows(command, index, 1, "AUTH2")
                        || follows(command, index, 2, "AUTH2");
            case "ACL" -> ACL_PASSWORD.matcher(command.get(index)).find() || follows(command, index, 1, ">");
            default ->
                isSecretSetting(command.get(index - 1)) || command.get(index).startsWith(">");
        };
    }

    private static boolean follows(List<String> command, int index, int distance, String word) {
        return index >= distance && command.get(index - distance).equalsIgnoreCase(word);
    }
}
