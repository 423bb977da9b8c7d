package dev.vedette.store.config;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A configuration line that another component interprets ({@code user}, {@code rename-command}, {@code loadmodule} or
 * {@code sentinel}). It keeps its original text and line number for error messages.
 *
 * @param number the one-based line number within its file
 * @param text the line without surrounding whitespace
 * @param words the line's tokens, the first in lower case
 * @param included whether the line comes from an included file
 */
@ApiStatus.Internal
public record ConfigLine(int number, String text, List<String> words, boolean included) {

    public ConfigLine {
        words = List.copyOf(words);
    }

    /** Returns a fatal configuration error that cites this line. */
    public FatalConfigException refuse(String reason) {
        return FatalConfigException.atLine(number, text, reason);
    }
}
