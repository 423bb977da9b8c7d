package dev.vedette.store.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.DeferredCall.Work;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DeferredCallTest {

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    private DeferredCall defer(Work work) {
        server.store.commands.add(
                List.of(List.of(Command.command("later", "Waits.").runs(call -> call.defer(work)))));
        client.command("LATER");
        return (DeferredCall) Objects.requireNonNull(client.session().waiting());
    }

    @ParameterizedTest
    @EnumSource
    void anUnblockedClientGetsExactlyOneReply(Work work) {
        DeferredCall call = defer(work);
        server.client()
                .command("CLIENT", "UNBLOCK", Long.toString(client.session().id()));
        call.finish(null);
        assertEquals(List.of(new Reply.Error("UNBLOCKED client unblocked via CLIENT UNBLOCK")), client.all());
    }

    @ParameterizedTest
    @CsvSource({"ADMIN, false", "ADMIN_IN_ANY_ROLE, false", "READ, true", "WRITE, true"})
    void onlyRepliesAboutDataWaitForACommit(Work work, boolean waits) {
        server.store.clients.commits.enable();
        defer(work).finish(null);
        assertEquals(waits, client.session().commitRound() != 0);
    }
}
