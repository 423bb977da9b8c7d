package dev.vedette.client;

import dev.vedette.wire.tls.Encryption;
import io.netty.channel.ConnectTimeoutException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Classifies failed connections. Netty and the JDK use {@link ConnectException} for timeouts and local errors too, and the operating
 * system translates their text.
 */
public final class ConnectFailures {

    /** Netty's native transports expose the errno only here. They run on Linux. */
    private static final Pattern ERRNO = Pattern.compile("failed with error\\(-?(\\d+)\\)");

    private static final String ECONNREFUSED = "111";
    private static final String EADDRNOTAVAIL = "99";

    /** The JDK gives no errno. Besides a refusal, it reports only the kernel's timeout, which takes at least this long. */
    private static final long KERNEL_TIMEOUT_NANOS_MIN = TimeUnit.SECONDS.toNanos(3);

    private ConnectFailures() {}

    /** Names the cause of a failure of {@link Client} or {@link Connection} for an operator: DNS, the network, TLS or the login. */
    public static String describe(Throwable failure) {
        return switch (failure) {
            case UnknownHostException _ -> "its name does not resolve (" + failure.getMessage() + ")";
            case ConnectException _ -> "connection refused";
            case Login.RejectedException _ -> "the login was rejected: " + failure.getMessage();
            // In TLS 1.3, a server rejects the client's certificate after the handshake.
            case SSLException _ -> "TLS: " + Encryption.reason(failure);
            default ->
                lacksSourcePort(failure)
                        ? "this host has no free source port, or no address, to connect from"
                        : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }

    /** Returns whether the kernel could not assign a source address and port. */
    public static boolean lacksSourcePort(Throwable failure) {
        Matcher errno = ERRNO.matcher(String.valueOf(failure.getMessage()));
        return failure instanceof BindException
                || failure.getCause() instanceof BindException
                || errno.find() && errno.group(1).equals(EADDRNOTAVAIL);
    }

    /** Returns the failure, or a {@link SocketException} with its message if it is a ConnectException but not a refusal. */
    static Throwable narrow(Throwable failure, long elapsedNanos) {
        if (!(failure instanceof ConnectException) || isRefusal(failure, elapsedNanos)) {
            return failure;
        }
        return new SocketException(failure.getMessage(), failure);
    }

    private static boolean isRefusal(Throwable failure, long elapsedNanos) {
        Matcher errno = ERRNO.matcher(String.valueOf(failure.getMessage()));
        return errno.find()
                ? errno.group(1).equals(ECONNREFUSED)
                : !(failure instanceof ConnectTimeoutException) && elapsedNanos < KERNEL_TIMEOUT_NANOS_MIN;
    }
}
