package dev.vedette.store.command;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Sends commands to other servers, for MIGRATE and for recovering the AOF tail from replicas. */
@FunctionalInterface
@ApiStatus.Internal
public interface OtherServers {

    /** An implementation that always fails to connect, for tests without a network. */
    OtherServers NONE = (server, opening, commands, replies) -> replies.accept(List.of());

    /**
     * A target server.
     *
     * @param timeoutMillis the timeout for each step: connecting, sending and receiving
     */
    record Address(String host, int port, long timeoutMillis) {}

    /** Returns the number of connections cached for reuse. */
    default int kept() {
        return 0;
    }

    /**
     * Sends commands and passes their replies to the callback on the event loop. There are fewer replies than commands
     * if the connection fails or a command in {@code opening} returns an error.
     *
     * @param opening setup commands (AUTH, SELECT), which must all succeed before {@code commands} are sent
     * @param commands RESP-encoded commands, which must stay valid until the callback runs
     */
    void ask(Address server, List<List<byte[]>> opening, List<StreamBytes> commands, Consumer<List<Reply>> replies);
}
