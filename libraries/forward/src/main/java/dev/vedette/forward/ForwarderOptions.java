package dev.vedette.forward;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.wire.tls.Encryption;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link Forwarder}. The logins and TLS apply only to its own queries, never to forwarded clients.
 *
 * @param sentinels the first sentinels, which name the others; none if the caller names the master
 * @param otherGroup the first sentinels of the other group of a pair, or none. The forwarder then follows the active one
 * @param encryption returns null for plain text
 * @param keepAliveSeconds returns the {@code tcp-keepalive} of each new connection, to a client or a node
 * @param bufferBytes limits the bytes that wait for slow sockets, in all connections together
 * @param waitMillis how long a new connection waits for a master
 */
public record ForwarderOptions(
        String masterName,
        List<Endpoint> sentinels,
        List<Endpoint> otherGroup,
        Supplier<Login> sentinelLogin,
        Supplier<Login> serverLogin,
        Supplier<@Nullable Encryption> encryption,
        IntSupplier keepAliveSeconds,
        int maxClients,
        long bufferBytes,
        long waitMillis) {

    public static final int DEFAULT_PORT = 6390;
    public static final int DEFAULT_MAX_CLIENTS = 10_000;
    public static final long DEFAULT_BUFFER_BYTES = Runtime.getRuntime().maxMemory() / 4;
    public static final long DEFAULT_WAIT_MILLIS = 30_000;

    boolean isPair() {
        return !otherGroup.isEmpty();
    }
}
