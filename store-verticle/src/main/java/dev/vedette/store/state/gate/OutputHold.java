package dev.vedette.store.state.gate;

import dev.vedette.store.state.session.Session;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Holds all output of a client until a change of the map is committed. A command in a transaction or script needs this, because it
 * must write its reply at once.
 */
public final class OutputHold {
    private final ReplyGate gate;
    private final Session client;
    private boolean ended;

    /** Holds the session's output or, if it runs a script, that of the script's caller. */
    public OutputHold(ReplyGate gate, Session session) {
        this.gate = gate;
        client = session.client();
        client.holdOutput();
    }

    /** Sends the output, or closes the connection if the change has failed. Only the first call has an effect. */
    public void end(@Nullable String failure, System.Logger log) {
        if (ended) {
            return;
        }
        ended = true;
        if (failure == null) {
            client.releaseOutput();
            gate.advance();
        } else {
            log.log(
                    Level.WARNING,
                    "Closing client " + client.id()
                            + ", because an administrative command in its transaction or script failed: " + failure);
            client.connection().closeNow();
        }
    }
}
