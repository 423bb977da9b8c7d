package dev.vedette.system.commands;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks the server's part of the {@link CommandDocument} against the declarations. */
class CommandDocumentTest {

    /** A longer syntax follows its table. */
    private static final int CELL_WORDS_MAX = 30;

    @Test
    void theDocumentIsTrue() throws IOException {
        CommandDocument.checkPart("Server commands", text());
    }

    private static String text() throws IOException {
        Usage usage = new Usage();
        Map<String, List<Command>> groups = new TreeMap<>();
        for (Command command : new MemoryServer().store.commands.all()) {
            groups.computeIfAbsent(command.group(), group -> new ArrayList<>()).add(command);
        }
        StringBuilder text = new StringBuilder(
                """
                A server supports these %d commands, and a sentinel has [its own](#sentinel-commands). They behave as in Redis or Valkey, apart from the
                [differences](differences.md). An unlisted command replies `ERR unknown command`. This page is generated from the command declarations.

                `[x]` is optional, `<a | b>` is a choice, and `...` repeats. Type upper-case words as they are. The cluster group needs
                [cluster mode](../operating/cluster.md).

                Only Vedette has these commands:

                - For operators: `CLUSTER VOTERS`, `CLUSTER DISCOVER`, `CLUSTER RECOVER-VOTERS`, `CLUSTER RECOVER-SHARD`, `CLUSTER RAISE-FEATURE-LEVEL` and `SENTINEL QUORUM`.
                - Between its own processes: `CONTROL`, `CLUSTER IMPORTSLOTS`, `CLUSTER RELAY`, `_FT.SHARD`, `_FT.DEFINE`, `SENTINEL NODE` and `SENTINEL VOTER`.
                - In a shell: [`vedette status`, `vedette group` and the other programs](programs.md).
                """.formatted(groups.values().stream().mapToInt(List::size).sum()));
        groups.forEach((group, commands) -> {
            text.append("\n## ")
                    .append(group)
                    .append("\n\n| command | syntax | summary | flags |\n|---|---|---|---|\n");
            commands.sort(Comparator.comparing(Command::name));
            StringBuilder below = new StringBuilder();
            commands.forEach(command -> row(text, below, command, usage));
            text.append(below);
        });
        return text.toString();
    }

    private static void row(StringBuilder text, StringBuilder below, Command command, Usage usage) {
        String syntax = usage.of(command);
        boolean fits = syntax.split("[ |]+", -1).length <= CELL_WORDS_MAX;
        if (!fits) {
            below.append("\n```text\n")
                    .append(syntax.replaceAll("(.{80,}?) (?=[\\[|])", "$1\n    "))
                    .append("\n```\n");
        }
        text.append("| ")
                .append(Usage.name(command))
                .append(fits ? " | `" + syntax.replace("|", "\\|") + "`" : " | Below the table")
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
        command.subcommands().values().forEach(sub -> row(text, below, sub, usage));
    }
}
