package dev.vedette.sentinel.serve;

import dev.vedette.commands.ReplyValues;
import dev.vedette.wire.resp.Reply;
import java.util.Locale;
import java.util.Optional;

/** Parses command arguments. */
final class SentinelArguments {

    private SentinelArguments() {}

    /** Parses {@code yes} or {@code no}, ignoring case. Returns empty for any other text. */
    static Optional<Boolean> yesOrNo(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "yes" -> Optional.of(true);
            case "no" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Parses an integer in canonical form. Returns empty for any other text. */
    static Optional<Long> integer(String text) {
        try {
            // As in Redis: no plus sign, no leading zeros.
            long value = Long.parseLong(text);
            return String.valueOf(value).equals(text) ? Optional.of(value) : Optional.empty();
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    /** Returns true if the text could break a line of INFO, of the log or of a hello message. */
    static boolean hasControlCharacters(String text) {
        return text.chars().anyMatch(c -> c < ' ' || c == 0x7f);
    }

    static Reply controlCharactersIn(String subject) {
        return ReplyValues.error(subject + " must not contain control characters");
    }
}
