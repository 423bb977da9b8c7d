package dev.vedette.system.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks docs/reference/commands.md against the declarations. Set {@code VEDETTE_WRITE_DOCS=yes} to regenerate it. */
class CommandDocumentTest {

    private static final Path DOCUMENT = Path.of("..", "docs", "reference", "commands.md");

    @Test
    void theDocumentIsTrue() throws IOException {
        String text = text();
        if (System.getenv("VEDETTE_WRITE_DOCS") != null) {
            Files.writeString(DOCUMENT, text);
        }
        assertEquals(text, Files.readString(DOCUMENT));
    }

    private static String text() {
        Map<String, List<Command>> groups = new TreeMap<>();
        for (Command command : new MemoryServer().store.commands.all()) {
            groups.computeIfAbsent(command.group(), group -> new ArrayList<>()).add(command);
        }
        StringBuilder text = new StringBuilder(
                """
                # Commands

                A server supports these %d commands. They behave as in Redis or Valkey, apart from the [differences](differences.md).
                `CommandDocumentTest` generates this page from the command declarations.

                The commands of the cluster group need [cluster mode](../operating/cluster.md).
                An unlisted command replies `ERR unknown command`.
                """.formatted(groups.values().stream().mapToInt(List::size).sum()));
        groups.forEach((group, commands) -> {
            text.append("\n## ").append(group).append("\n\n| command | summary | flags |\n|---|---|---|\n");
            commands.sort(Comparator.comparing(Command::name));
            commands.forEach(command -> row(text, command));
        });
        return text.toString();
    }

    private static void row(StringBuilder text, Command command) {
        text.append("| ")
                .append(command.fullName().replace("|", " ").toUpperCase(Locale.ROOT))
                .append(" | ")
                .append(command.summary().replace("|", "\\|"))
                .append(" | ")
                .append(String.join(
                        " ",
                        command.flags().stream()
                                .filter(flag -> !flag.isInternal())
                                .map(CommandFlag::word)
                                .toList()))
                .append(" |\n");
        command.subcommands().values().forEach(sub -> row(text, sub));
    }
}
