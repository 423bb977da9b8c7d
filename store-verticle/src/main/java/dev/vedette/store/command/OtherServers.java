package dev.vedette.store.command;

import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.function.Consumer;

/** Sends commands to other servers, for MIGRATE and to recover what replicas have. */
@FunctionalInterface
public interface OtherServers {

    /** Reaches none: for a server without a network, as in tests. */
    OtherServers NONE = (server, opening, commands, replies) -> replies.accept(List.of());

    /**
     * Where to send to.
     *
     * @param timeoutMillis how long the other server may take for anything at all: to be reached, to take or to answer
     */
    record Address(String host, int port, long timeoutMillis) {}

    /** How many connections are kept for the next command. */
    default int kept() {
        return 0;
    }

    /**
     * Sends commands there and tells, on the event loop, the replies that came: fewer than commands when the connection
     * failed, or when one of {@code opening} was answered by an error.
     *
     * @param opening AUTH, SELECT: nothing else is sent before all of them have succeeded
     */
    void ask(Address server, List<List<byte[]>> opening, List<List<byte[]>> commands, Consumer<List<Reply>> replies);
}
