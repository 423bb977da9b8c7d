package dev.vedette.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.console.api.Role;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellPermissionsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JSON.DEL k",
                "bf.add k v",
                "get k",
                "DEL k",
                "BGSAVE",
                "CLIENT KILL ID 4",
                "sentinel failover m",
                "ACL WHOAMI",
                "EVAL_RO s 0",
                "PUBLISH news x"
            })
    void operatorsWorkWithDataAndRunOperations(String line) {
        assertEquals(Role.OPERATOR, ShellPermissions.needed(List.of(line.split(" "))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "flushall",
                "SHUTDOWN",
                "CONFIG GET *",
                "ACL LIST",
                "ACL",
                "SENTINEL REMOVE m",
                "EVAL s 0",
                "FUNCTION LOAD x",
                "FT.DROPINDEX i",
                "PUBLISH __sentinel__:hello x"
            })
    void theRestIsForAdministrators(String line) {
        assertEquals(Role.ADMINISTRATOR, ShellPermissions.needed(List.of(line.split(" "))));
    }
}
