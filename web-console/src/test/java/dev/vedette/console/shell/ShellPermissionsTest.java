package dev.vedette.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.console.api.Role;
import dev.vedette.console.client.CommandTable;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The entries that the real servers of {@code NodeApiIT} do not have. */
class ShellPermissionsTest {

    @ParameterizedTest
    @CsvSource({
        "RG.PYEXECUTE x, rg.pyexecute, readonly, 0, administrator",
        "TFCALL lib.f 0, tfcall, module, 0, administrator",
        "VADD k, vadd, module, 1, operator",
        "FT.DROPINDEX i, ft.dropindex, write, 0, administrator",
        "ft.config get *, ft.config, readonly, 0, administrator",
        "RENAMED SET hz 1, renamed, admin, 0, administrator",
        "NEWREAD k, newread, readonly, 1, operator",
        "UNLISTED k, other, readonly, 1, unknown",
        "SENTINEL get-primary-addr-by-name m, sentinel, admin, 0, operator",
        "SENTINEL QUORUM STATUS m, sentinel, admin, 0, operator",
        "sentinel failover m, sentinel, admin, 0, operator",
        "SENTINEL QUORUM FORGET m, sentinel, admin, 0, administrator",
        "SENTINEL REMOVE m, sentinel, admin, 0, administrator"
    })
    void theRoleFollowsFromTheEntry(String line, String name, String flag, int firstKey, String role) throws Exception {
        RespDecoder decoder = new RespDecoder(1000, 1000);
        decoder.feed(Buffer.buffer("*1\r\n*4\r\n+" + name + "\r\n:-1\r\n*1\r\n+" + flag + "\r\n:" + firstKey + "\r\n"));
        Reply table = Objects.requireNonNull(decoder.next());

        assertEquals(
                role,
                ShellPermissions.needed(List.of(line.split(" ")), new CommandTable(table))
                        .map(Role::label)
                        .orElse("unknown"));
    }
}
