package dev.vedette.store.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PropagationAuditTest {

    @ParameterizedTest
    @ValueSource(strings = {"missing", "small", "large"})
    void anUnreportedChangeIsAnInternalError(String key) {
        MemoryServer server = new MemoryServer();
        server.client().command("MSET", "small", "a", "large", "a".repeat(10_000));
        Command faulty = Command.command("faulty", "Overwrites a key without reporting it.")
                .arity(2)
                .flags(CommandFlag.WRITE)
                .keys(KeySpec.at(1, KeySpec.INSERT))
                .runs(call -> {
                    call.db().setRawString(call.bytes(1), 0, key.length(), new byte[1], -1);
                    call.out().ok();
                });
        MemoryClient client = server.client();
        server.dispatcher
                .runner()
                .executeForScript(client.session(), faulty, Args.of(ByteText.bytes(List.of("faulty", key))));
        assertEquals(new Reply.Error("ERR internal error, see the server's log"), client.next());
    }
}
