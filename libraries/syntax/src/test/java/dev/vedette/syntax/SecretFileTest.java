package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.FileErrors;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {

    private final Path file;

    SecretFileTest(@TempDir Path directory) {
        file = directory.resolve("secret");
    }

    private void assertRefused(String cause) {
        String message = FileErrors.describe(assertThrows(IOException.class, () -> SecretFile.password(file)));
        assertTrue(message.startsWith(file.toString()) && message.contains(cause), message);
        assertFalse(message.contains("hush"), message);
    }

    @Test
    void aByteOrderMarkAndTheLineEndingAreNotPartOfAPassword() throws IOException {
        for (String start : List.of("", "\ufeff")) {
            for (String end : List.of("", "\n", "\r\n", "\r", "\n\n", "\nsecond line")) {
                assertEquals(
                        "#caf\u00e9 '", SecretFile.password(Files.writeString(file, start + "#caf\u00e9 '" + end)));
            }
        }
    }

    @Test
    void spacesStayAndAreReported() throws IOException {
        assertEquals(" a\t", SecretFile.password(Files.writeString(file, " a\t\n")));
        assertTrue(String.valueOf(SecretFile.flaw("a\u00a0", file)).contains("trailing spaces"));
        assertNull(SecretFile.flaw("a b", file));
    }

    @Test
    void otherEncodingsAreRefusedByName() throws IOException {
        for (String encoding : List.of("UTF-16", "UTF-16LE", "UTF-16BE", "x-UTF-16LE-BOM", "UTF-32")) {
            for (String password : List.of("hush", "h", "\u5bc6\u7801\n")) {
                Files.writeString(file, password, Charset.forName(encoding));
                assertRefused("save it as UTF-8");
            }
        }
        Files.writeString(file, "hush\u00e9", StandardCharsets.ISO_8859_1);
        assertRefused("save it as UTF-8");
    }

    @Test
    void everyOtherFailureNamesTheFile() throws IOException {
        assertRefused("No such file");
        Files.writeString(file, "\ufeff\nhush");
        assertRefused("first line");
        Files.writeString(file, "hush".repeat(300_000));
        assertRefused("longer than");
        Files.delete(file);
        Files.createDirectory(file);
        assertRefused(": ");
    }

    @Test
    void aBinarySecretKeepsEveryByte() throws IOException {
        String secret = "\u00ff\u00fe\0\u0080 \u00ef\u00bb\u00bf\r\n";
        assertEquals(secret, SecretFile.bytes(Files.write(file, ByteText.bytes(secret))));
    }
}
