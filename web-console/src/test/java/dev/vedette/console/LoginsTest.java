package dev.vedette.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.Logins.Login;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginsTest {

    @TempDir
    Path directory = Path.of("");

    private Logins read(String text) throws IOException {
        return Logins.read(Files.write(directory.resolve("logins"), text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void serversSentinelsAndSingleNodesHaveTheirOwn() throws IOException {
        Logins logins = read("# who\nservers secret\r\nsentinels watcher \"a b\"\n\n10.0.0.7:6379 caf\u00e9\n");

        assertEquals(new Login("", "secret"), logins.servers());
        assertEquals(new Login("watcher", "a b"), logins.sentinels());
        assertEquals(List.of(new Login("", "caf\u00e9")), logins.at("10.0.0.7:6379"), "bytes as they stand there");
        assertEquals(List.of(logins.servers(), logins.sentinels()), logins.at("10.0.0.8:6379"));
    }

    @Test
    void aWrongLineIsNamedWithoutItsPassword() {
        for (String line : List.of("secret", "server secret", "servers \"secret", "servers a b secret")) {
            String message = String.valueOf(
                    assertThrows(IOException.class, () -> read("\n" + line)).getMessage());
            assertTrue(message.contains("logins, line 2: expected"), message);
            assertFalse(message.contains("secret"), message);
        }
    }

    @Test
    void aByteOrderMarkIsIgnoredAndUtf16IsRefusedByName() throws IOException {
        assertEquals(
                new Login("", "secret"),
                read("\u00ef\u00bb\u00bfservers secret\r\n").servers());
        Path file = Files.writeString(directory.resolve("logins"), "servers secret", StandardCharsets.UTF_16);
        assertTrue(String.valueOf(
                        assertThrows(IOException.class, () -> Logins.read(file)).getMessage())
                .contains("UTF-16"));
    }
}
