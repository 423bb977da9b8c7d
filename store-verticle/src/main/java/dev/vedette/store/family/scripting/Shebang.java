package dev.vedette.store.family.scripting;

import dev.vedette.syntax.Words;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The optional first line of an EVAL script, such as {@code #!lua flags=no-writes,allow-stale}.
 *
 * @param flags the declared flags; null if there is no shebang line
 * @param length the line's length without its line break, so that skipping it preserves line numbers
 * @param error the error reply if the line is invalid, or null
 */
record Shebang(
        @Nullable Set<ScriptFlag> flags,
        int length,
        @Nullable String error) {

    private static final String FLAGS = "flags=";

    static Shebang of(byte[] source) {
        return of(source, 0, source.length);
    }

    static Shebang of(byte[] array, int offset, int length) {
        if (length < 2 || array[offset] != '#' || array[offset + 1] != '!') {
            return new Shebang(null, 0, null);
        }
        int end = 0;
        while (end < length && array[offset + end] != '\n') {
            end++;
        }
        if (end == length) {
            return invalid("Invalid script shebang");
        }
        List<String> words = Words.split(new String(array, offset, end, StandardCharsets.ISO_8859_1));
        if (words == null || words.isEmpty()) {
            return invalid("Invalid engine in script shebang");
        }
        if (!words.getFirst().equals("#!lua")) {
            return invalid("Unexpected engine in script shebang: " + words.getFirst());
        }
        return options(words.subList(1, words.size()), end);
    }

    private static Shebang options(List<String> words, int length) {
        Set<ScriptFlag> flags = ScriptFlag.none();
        for (String word : words) {
            if (!word.startsWith(FLAGS)) {
                return invalid("Unknown lua shebang option: " + word);
            }
            String list = word.substring(FLAGS.length());
            for (String name : list.isEmpty() ? new String[0] : list.split(",", -1)) {
                ScriptFlag flag = ScriptFlag.of(name);
                if (flag == null) {
                    return invalid("Unexpected flag in script shebang: " + name);
                }
                flags.add(flag);
            }
        }
        return new Shebang(flags, length, null);
    }

    private static Shebang invalid(String text) {
        return new Shebang(null, 0, "ERR " + text);
    }
}
