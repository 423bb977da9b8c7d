package dev.vedette.client;

import dev.vedette.net.KeepAlive;
import dev.vedette.wire.tls.Encryption;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link Client}.
 *
 * @param connectMillis the timeout of each TCP connection attempt
 * @param sourceAddress the local IP address, or null to let the OS choose
 * @param keepAlive returns the {@code tcp-keepalive} seconds of each new connection
 * @param encryption returns the TLS setup of each new connection, or null for plain text
 * @param reconnects whether the caller retries failed connections, which allows {@link Encryption#secureWithRetries}
 * @param tlsOption the flag that failures name if only one end uses TLS; null if the user has none
 */
public record ClientOptions(
        int connectMillis,
        @Nullable String sourceAddress,
        IntSupplier keepAlive,
        Supplier<@Nullable Encryption> encryption,
        boolean reconnects,
        ReplyLimits limits,
        @Nullable TlsOption tlsOption) {

    /** Returns the settings for plain TCP with the default limits. */
    public static ClientOptions connectingWithin(int millis) {
        return new ClientOptions(
                millis, null, () -> KeepAlive.DEFAULT_SECONDS, () -> null, false, ReplyLimits.DEFAULT, null);
    }

    public ClientOptions withSourceAddress(@Nullable String sourceAddress) {
        return new ClientOptions(connectMillis, sourceAddress, keepAlive, encryption, reconnects, limits, tlsOption);
    }

    public ClientOptions withKeepAlive(IntSupplier keepAlive) {
        return new ClientOptions(connectMillis, sourceAddress, keepAlive, encryption, reconnects, limits, tlsOption);
    }

    public ClientOptions withEncryption(Supplier<@Nullable Encryption> encryption) {
        return new ClientOptions(connectMillis, sourceAddress, keepAlive, encryption, reconnects, limits, tlsOption);
    }

    public ClientOptions withReconnects() {
        return new ClientOptions(connectMillis, sourceAddress, keepAlive, encryption, true, limits, tlsOption);
    }

    public ClientOptions withTlsOption(@Nullable TlsOption tlsOption) {
        return new ClientOptions(connectMillis, sourceAddress, keepAlive, encryption, reconnects, limits, tlsOption);
    }

    public ClientOptions withLimits(ReplyLimits limits) {
        return new ClientOptions(connectMillis, sourceAddress, keepAlive, encryption, reconnects, limits, tlsOption);
    }
}
