package dev.vedette.console.history;

import io.netty.handler.codec.DateFormatter;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses the Retry-After response header. */
final class RetryAfter {
    /** A longer delay is more likely a mistake than a wish. */
    static final long MILLIS_MAX = Duration.ofDays(1).toMillis();

    private RetryAfter() {}

    /**
     * Returns the requested delay, or 0 if the header is absent or invalid.
     *
     * @param header a number of seconds, or an HTTP date
     * @param date the response's Date header, which makes an HTTP date independent of clock skew
     */
    static long millis(@Nullable String header, @Nullable String date, long nowMillis) {
        String value = header == null ? "" : header.strip();
        if (value.matches("\\d+")) {
            return (long) Math.min((double) MILLIS_MAX, 1000 * Double.parseDouble(value));
        }
        return instant(value)
                .map(until -> Math.clamp(until - instant(date).orElse(nowMillis), 0, MILLIS_MAX))
                .orElse(0L);
    }

    private static Optional<Long> instant(@Nullable String httpDate) {
        return Optional.ofNullable(httpDate)
                .map(DateFormatter::parseHttpDate)
                .map(parsed -> parsed.toInstant().toEpochMilli());
    }
}
