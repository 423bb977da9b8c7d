package dev.vedette.bus.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberSecretTest {

    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    @TempDir
    Path directory;

    private MemberSecret read(String text) throws IOException {
        return MemberSecret.read(Files.writeString(directory.resolve("secret"), text));
    }

    private String refusal(String text) {
        String message =
                String.valueOf(assertThrows(IOException.class, () -> read(text)).getMessage());
        // The random name of the directory can contain the same digits as the secret.
        assertFalse(message.replace(directory.toString(), "").contains("0123"), message);
        assertEquals(1, message.lines().count(), message);
        return message.substring(message.indexOf(": ") + 2);
    }

    @Test
    void commentsAndEmptyLinesDoNotCount() throws IOException {
        MemberSecret secret = read("# of the cluster in Graz\n\n  " + SECRET + "  \r\n" + SECRET + "x\n");
        assertEquals(2, secret.bytes().size());
        assertEquals(SECRET.length(), secret.bytes().getFirst().length);
        assertFalse(secret.toString().contains(SECRET));
    }

    @Test
    void aByteOrderMarkAndCrlfAreNotPartOfTheSecret() throws IOException {
        for (String text : List.of("\ufeff" + SECRET + "\r\n", "\ufeff# comment\r\n" + SECRET)) {
            assertEquals(
                    List.of(SECRET),
                    read(text).bytes().stream()
                            .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                            .toList());
        }
    }

    @Test
    void utf16IsRefusedByName() throws IOException {
        for (String encoding : List.of("UTF-16", "UTF-16LE", "UTF-16BE", "x-UTF-16LE-BOM")) {
            Path file = Files.write(directory.resolve("secret"), SECRET.getBytes(Charset.forName(encoding)));
            String message = String.valueOf(assertThrows(IOException.class, () -> MemberSecret.read(file))
                    .getMessage());
            assertTrue(message.contains("UTF-16"), message);
        }
    }

    @Test
    void eachMistakeIsOneLineWithoutTheSecret() {
        assertTrue(refusal(SECRET.substring(1)).startsWith("a secret must have at least 32 characters"));
        assertEquals("the file contains no secret", refusal("# nothing\n"));
        assertTrue(refusal((SECRET + "\n").repeat(3)).startsWith("the file has 3 secrets"));
        IOException missing = assertThrows(IOException.class, () -> MemberSecret.read(directory.resolve("none")));
        assertTrue(String.valueOf(missing.getMessage()).endsWith("there is no such file"));
    }
}
