package dev.vedette.store.command;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.net.HostPort;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Sends commands to other servers, for MIGRATE and for recovering the AOF tail from replicas. */
@FunctionalInterface
@ApiStatus.Internal
public interface OtherServers {

    /** An implementation that always fails to connect, for tests without a network. */
    OtherServers NONE = (server, timeoutMillis, opening, commands, replies) -> replies.accept(List.of());

    /** Returns the number of connections cached for reuse. */
    default int kept() {
        return 0;
    }

    /**
     * Sends commands and passes their replies to the callback on the event loop. There are fewer replies than commands
     * if the connection fails or a command in {@code opening} returns an error.
     *
     * @param timeoutMillis the timeout for each step: connecting, sending and receiving
     * @param opening setup commands (AUTH, SELECT), which must all succeed before {@code commands} are sent
     * @param commands RESP-encoded commands, which must stay valid until the callback runs
     */
    void ask(
            HostPort server,
            long timeoutMillis,
            List<List<byte[]>> opening,
            List<StreamBytes> commands,
            Consumer<List<Reply>> replies);
}
