package dev.vedette.console.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.client.CommandTable;
import dev.vedette.console.client.CommandText;
import dev.vedette.syntax.ByteText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AUTH hunter2",
                "auth ann hunter2",
                "HELLO 3 AUTH ann hunter2",
                "HELLO AUTH hunter2",
                "config set maxmemory 1 REQUIREPASS hunter2",
                "CONFIG SET masterauth hunter2",
                "CONFG SET masterauth hunter2",
                "ALC SETUSER ann >hunter2",
                "CONFIG SET tls-key-file-pass hunter2",
                "ACL SETUSER ann on >hunter2 <hunter2 #hunter2 !hunter2",
                "MIGRATE h 1 k 0 9 AUTH hunter2",
                "MIGRATE h 1 k 0 9 AUTH2 ann hunter2",
                "SENTINEL SET m auth-pass hunter2",
                "SENTINEL CONFIG SET sentinel-pass hunter2"
            })
    void passwordsAreLeftOut(String command) {
        String line = CommandText.audited(CommandTable.EMPTY.redact(List.of(command.split(" "))));
        assertFalse(line.contains("hunter2"), line);
        assertTrue(line.startsWith(command.split(" ")[0]), line);
    }

    @Test
    void theRestStaysOnOneLineWithEveryKey() {
        assertEquals(
                List.of("CONFIG", "SET", "requirepass", "(redacted)", "hz", "5"),
                Secrets.hide(List.of("CONFIG", "SET", "requirepass", "x", "hz", "5")));
        assertEquals("SET 键 \"a\\x0ab\"", CommandText.audited(List.of("SET", ByteText.encode("键"), "a\nb")));
        String key = "k".repeat(1000);
        assertEquals(
                "SET " + key + " \"" + "v".repeat(128) + "… (1000 bytes)\"",
                CommandText.audited(List.of("SET", key, "v".repeat(1000))));
    }
}
