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
                "ft.search i *",
                "FT._LIST",
                "FT.CURSOR READ i 1",
                "FT.CREATE i SCHEMA t TEXT",
                "FT.ALIASUPDATE a i",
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
                "FT.DROP i",
                "FT.CONFIG SET TIMEOUT 0",
                "_FT.DEFINE x",
                "PUBLISH __sentinel__:hello x"
            })
    void theRestIsForAdministrators(String line) {
        assertEquals(Role.ADMINISTRATOR, ShellPermissions.needed(List.of(line.split(" "))));
    }
}
