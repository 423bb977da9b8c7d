package dev.vedette.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.wire.resp.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionStateTest {
    private static final Reply OK = new Reply.Simple("OK");
    private static final Reply QUEUED = new Reply.Simple("QUEUED");
    private static final Reply ERROR = new Reply.Error("ERR");

    private final ConnectionState state = new ConnectionState();

    private String after(String line, Reply reply) {
        state.update(List.of(line.split(" ")), reply);
        return state.database() + (state.inTransaction() ? " TX" : "");
    }

    @Test
    void onlySuccessfulCommandsChangeTheState() {
        assertEquals("2", after("select 2", OK));
        assertEquals("2", after("SELECT 99", ERROR));
        assertEquals("2 TX", after("MULTI", OK));
        assertEquals("2 TX", after("NONSENSE", ERROR));
        assertEquals("2", after("EXEC", ERROR));
        assertEquals("0", after("RESET", new Reply.Simple("RESET")));
    }

    @Test
    void aQueuedSelectAppliesOnlyWhenItIsExecuted() {
        after("MULTI", OK);
        assertEquals("0 TX", after("SELECT 1", QUEUED));
        assertEquals(1, state.nextDatabase());
        assertEquals("0", after("DISCARD", OK));
        after("MULTI", OK);
        after("SELECT 3", QUEUED);
        after("SELECT 99", QUEUED);
        assertEquals("3", after("EXEC", new Reply.Array(List.of(OK, ERROR))));
    }
}
