package dev.vedette.training.jit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The warm-up and the first-call benchmark both skip a command that has no row in every-command.txt. */
class EveryCommandTest {

    private static final Path DOCUMENT = Checkout.file("docs/reference/commands.md");
    private static final String ROW = "| ";
    /** This command takes seconds. */
    private static final String LEFT_OUT = "PFSELFTEST";

    @Test
    void hasARowForEach() throws IOException {
        List<String> asked = EveryCommand.rows().stream()
                .flatMap(row -> List.of(row.split(" ; ", -1)).stream())
                .map(line -> line.replaceFirst("^([a-z]+: )*", "") + " ")
                .toList();
        List<String> known = Files.readAllLines(DOCUMENT).stream()
                .filter(line -> line.startsWith(ROW) && Character.isUpperCase(line.charAt(ROW.length())))
                .map(line -> line.substring(ROW.length(), line.indexOf(" |", ROW.length())) + " ")
                .toList();
        assertTrue(known.size() > 300, known.size() + " commands in " + DOCUMENT);
        // The warm-up leaves out the module types, so that only a server that uses them loads their classes.
        Set<String> ofModules = DataTypes.moduleCommands();
        List<String> missing = known.stream()
                .filter(name -> !ofModules.contains(ByteText.lower(name.substring(0, name.indexOf(' ')))))
                .filter(name -> !name.startsWith(LEFT_OUT))
                .filter(name -> asked.stream().noneMatch(line -> line.startsWith(name)))
                .toList();
        assertEquals(List.of(), missing);
    }
}
