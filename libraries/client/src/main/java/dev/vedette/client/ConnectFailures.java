package dev.vedette.client;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Narrows {@link ConnectException} to its usual meaning: the port is closed. Netty and the JDK also use that type for timeouts
 * and local errors, and the operating system translates their text.
 */
final class ConnectFailures {

    /** Netty's native transports expose the errno only here. They run on Linux. */
    private static final Pattern ERRNO = Pattern.compile("failed with error\\(-?(\\d+)\\)");

    private static final String ECONNREFUSED = "111";

    /** The JDK gives no errno. Besides a refusal, it reports only the kernel's timeout, which takes at least this long. */
    private static final long KERNEL_TIMEOUT_NANOS_MIN = TimeUnit.SECONDS.toNanos(3);

    private ConnectFailures() {}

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
