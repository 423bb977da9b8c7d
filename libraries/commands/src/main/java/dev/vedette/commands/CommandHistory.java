package dev.vedette.commands;

import dev.vedette.file.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The changes to commands between Redis versions, for COMMAND DOCS. Loaded from {@code command-history.txt}. */
final class CommandHistory {

    record Change(String version, String text) {}

    private static final Map<String, List<Change>> BY_NAME = read();

    private CommandHistory() {}

    /** Returns the command's changes, oldest first. */
    static List<Change> of(String fullName) {
        return BY_NAME.getOrDefault(fullName, List.of());
    }

    private static Map<String, List<Change>> read() {
        Map<String, List<Change>> read = new HashMap<>();
        for (String line : Resources.lines(CommandHistory.class, "command-history.txt")) {
            int colon = line.indexOf(':');
            String[] words = line.substring(0, colon).split(" ", -1);
            Change change = new Change(words[0], line.substring(colon + 2));
            for (int i = 1; i < words.length; i++) {
                read.computeIfAbsent(words[i], name -> new ArrayList<>()).add(change);
            }
        }
        return read;
    }
}
