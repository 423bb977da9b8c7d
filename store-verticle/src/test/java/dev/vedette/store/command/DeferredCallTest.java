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
    void onlyAReadCanBeUnblockedAndEachClientGetsOneReply(Work work) {
        DeferredCall call = defer(work);
        boolean unblocks = work == Work.READ;
        String id = Long.toString(client.session().id());
        assertEquals(new Reply.Int(unblocks ? 1 : 0), server.client().command("CLIENT", "UNBLOCK", id));
        call.finish(null);
        Reply error = new Reply.Error("UNBLOCKED client unblocked via CLIENT UNBLOCK");
        assertEquals(List.of(unblocks ? error : new Reply.Simple("OK")), client.all());
    }

    @ParameterizedTest
    @CsvSource({"ADMIN, false", "ADMIN_IN_ANY_ROLE, false", "READ, true", "WRITE, true"})
    void onlyRepliesAboutDataWaitForACommit(Work work, boolean waits) {
        server.store.clients.commits.enable();
        defer(work).finish(null);
        assertEquals(waits, client.session().commitRound() != 0);
    }
}
