package dev.vedette.system.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the sentinel's part of the {@link CommandDocument} against its SENTINEL HELP and COMMAND LIST. */
class SentinelCommandDocumentIT {

    @Test
    void theDocumentIsTrue(@TempDir Path directory) throws IOException {
        try (Deployment deployment = InProcess.deployment(directory)) {
            int port = deployment.start(Node.Kind.SENTINEL).port();
            List<String> names = TestClient.list(port, "COMMAND", "LIST").stream()
                    .map(name -> name.toUpperCase(Locale.ROOT))
                    .sorted()
                    .toList();
            String others = names.stream()
                    .filter(name -> !name.contains("|") && !name.equals("SENTINEL"))
                    .collect(Collectors.joining(", "));
            String text = """
                    Send these to a [sentinel](../operating/sentinel.md), by default on port 26379.

                    | syntax | summary |
                    |---|---|
                    %s
                    `SENTINEL SLAVES` is the same as `SENTINEL REPLICAS`. A sentinel also has these commands, some with fewer subcommands than a server:
                    %s.
                    """.formatted(rows(TestClient.list(port, "SENTINEL", "HELP")), others);
            names.stream()
                    .filter(name -> name.startsWith("SENTINEL|"))
                    .forEach(name -> assertTrue(text.contains("`" + name.replace('|', ' ')), name));
            CommandDocument.checkPart("Sentinel commands", text);
        }
    }

    /** After its title, the help has one line of syntax for each subcommand, followed by indented lines that describe it. */
    private static String rows(List<String> help) {
        StringBuilder rows = new StringBuilder();
        for (String entry : String.join("\n", help.subList(1, help.size())).split("\n(?! )", -1)) {
            String[] parts = entry.split("\n +", 2);
            String syntax = parts[0].replaceAll("[<>]", "").replace(", ", "`, `SENTINEL ");
            rows.append("| `SENTINEL %s` | %s |\n".formatted(syntax, parts[1].replaceAll("\n +", " ")));
        }
        return rows.toString();
    }
}
