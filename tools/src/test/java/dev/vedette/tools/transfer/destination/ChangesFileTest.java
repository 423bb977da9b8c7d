package dev.vedette.tools.transfer.destination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangesFileTest {

    private static final Path FILE = Path.of(ChangesFile.NAME);
    private static final SortedSet<String> ENTRIES =
            new TreeSet<>(List.of("DATABASE 0", "DATABASE 12", "INDEX a+b%FF", "ALIAS ", "LIBRARY lib"));
    private static final String CURRENT = ChangesFile.format(ENTRIES);
    private static final String WITHOUT_CHECKSUM = String.join("\n", ENTRIES) + "\n";

    @Test
    void bothFormatsSurviveAnEditor() throws ToolException {
        for (String text : List.of(CURRENT, WITHOUT_CHECKSUM)) {
            for (String saved : List.of(
                    text, text.replace("\n", "\r\n"), ByteText.encode("\uFEFF") + text, text.replace("\n", " \n\n"))) {
                assertEquals(ENTRIES, ChangesFile.parse(FILE, saved), saved);
            }
        }
        assertEquals(Set.of(), ChangesFile.parse(FILE, ChangesFile.format(new TreeSet<>())));
    }

    @Test
    void everyTruncationIsRefused() {
        for (int length = 0; length < CURRENT.length() - 1; length++) {
            assertDamaged(CURRENT.substring(0, length));
        }
    }

    @Test
    void aDamagedFileWithoutAChecksumIsRefused() {
        for (String text : List.of(
                " \n", "garbage\n", "DATABASE 1", "DATABASE\n", "DATABASE 0\n\0\0\0", "INDEX a%F\n", "DATABASE x\n")) {
            assertDamaged(text);
        }
    }

    @Test
    void aChangedByteNeverChangesTheEntries() {
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            char[] text = CURRENT.toCharArray();
            text[random.nextInt(text.length)] = (char) random.nextInt(256);
            try {
                assertEquals(ENTRIES, ChangesFile.parse(FILE, new String(text)), "seed " + seed);
            } catch (ToolException refused) {
                assertEquals(ToolException.DAMAGED, refused.status(), "seed " + seed);
            }
        }
    }

    @Test
    void aLaterChangeReachesTheBackup(@TempDir Path backup) throws Exception {
        Changes changes = new Changes();
        changes.keepIn(backup);
        changes.recordDatabase(3);
        assertEquals(List.of("3"), Changes.read(backup).names(Changes.Kind.DATABASE));
        Files.writeString(backup.resolve(FILE), "");
        assertThrows(ToolException.class, () -> Changes.read(backup));
    }

    private static void assertDamaged(String text) {
        assertEquals(
                ToolException.DAMAGED,
                assertThrows(ToolException.class, () -> ChangesFile.parse(FILE, text), text)
                        .status());
    }
}
