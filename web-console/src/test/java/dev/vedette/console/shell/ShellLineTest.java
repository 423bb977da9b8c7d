package dev.vedette.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.console.api.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellLineTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"DEL a\nGET b", "DEL a \r\n GET b", "DEL \"a\"\nGET b", "DEL a\rb", "DEL\n'a'", "\n", "GET 'a"})
    void anythingButOneCommandIsRefused(String text) {
        assertEquals(
                400, assertThrows(Refusal.class, () -> ShellLine.parse(text)).status());
    }

    @Test
    void lineBreaksInQuotesAndAtTheEndsAreAllowed() {
        assertEquals(List.of("SET", "a\nb", "c\r\n\n"), ShellLine.parse("\nSET 'a\nb' \"c\r\n\\n\"\r\n"));
    }
}
