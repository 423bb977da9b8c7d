package dev.vedette.console.shell;

import dev.vedette.console.api.Refusal;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Words;
import java.util.List;

/** Splits a line of the shell into the arguments of one command. */
final class ShellLine {

    private ShellLine() {}

    /** Returns the arguments, one byte per char. Throws a {@link Refusal} unless the text is exactly one command. */
    static List<String> parse(String text) {
        String line = ByteText.encode(text).replaceFirst("^\\s++", "").replaceFirst("(?<!\\s)\\s++\\z", "");
        List<String> command = Words.split(line);
        if (command == null || command.isEmpty()) {
            throw new Refusal(400, Message.of(command == null ? "shell.bad-quotes" : "shell.empty"));
        }
        // Within quotes a line break is a character like any other. Outside them it separates words, which a letter
        // does not.
        List<String> joined = Words.split(withoutBreaks(line));
        if (joined == null || !withoutBreaks(joined).equals(withoutBreaks(command))) {
            throw new Refusal(400, Message.of("shell.several-lines"));
        }
        return command;
    }

    private static List<String> withoutBreaks(List<String> words) {
        return words.stream().map(ShellLine::withoutBreaks).toList();
    }

    private static String withoutBreaks(String text) {
        return text.replace('\n', 'z').replace('\r', 'z');
    }
}
