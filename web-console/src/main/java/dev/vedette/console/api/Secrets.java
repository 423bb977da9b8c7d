package dev.vedette.console.api;

import dev.vedette.syntax.ByteText;
import io.vertx.core.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** Redacts passwords in the commands and settings that the console displays or records. */
@ApiStatus.Internal
public final class Secrets {

    private static final String HIDDEN = "(redacted)";
    private static final int WORDS_MAX = 32;
    private static final int WORD_LENGTH_MAX = 128;
    private static final Pattern SECRET_SETTING =
            Pattern.compile("(?i)[\\w-]{0,64}(pass|password|secret)|masterauth|primaryauth");
    private static final Pattern ACL_PASSWORD = Pattern.compile("(^|\\s)[<>#!]");
    private static final Pattern BARE_WORD = Pattern.compile("[^\\s\\p{Cntrl}\"'\\\\]+");

    private Secrets() {}

    public static boolean isSecretSetting(String name) {
        return SECRET_SETTING.matcher(name).matches();
    }

    /** Returns the command with each password replaced by a placeholder. */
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
            default -> isSecretSetting(command.get(index - 1));
        };
    }

    private static boolean follows(List<String> command, int index, int distance, String word) {
        return index >= distance && command.get(index - distance).equalsIgnoreCase(word);
    }

    /** Formats the command as one line of limited length, with passwords redacted. */
    static String line(List<String> command) {
        int shown = Math.min(command.size(), WORDS_MAX);
        String line =
                hide(command.subList(0, shown)).stream().map(Secrets::word).collect(Collectors.joining(" "));
        return shown == command.size() ? line : line + " … (" + command.size() + " words)";
    }

    private static String word(String bytes) {
        String text = bytes.length() <= WORD_LENGTH_MAX
                ? ByteText.decode(bytes)
                : ByteText.decode(bytes.substring(0, WORD_LENGTH_MAX)) + "… (" + bytes.length() + " bytes)";
        return BARE_WORD.matcher(text).matches() ? text : Json.encode(text);
    }
}
