package dev.vedette.launcher.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** The time of day for log lines. Where the machine keeps UTC, the rules of all the world's zones are not read. */
final class LocalClock {

    private static final boolean UTC =
            isUtc(System.getProperty("user.timezone", System.getenv("TZ")), Path.of("/etc/localtime"));

    private LocalClock() {}

    /** By {@link TimeZone}: the rules behind {@code ZoneId} are a service, which is looked for in every jar. */
    static ZonedDateTime now() {
        Instant now = Instant.now();
        int offsetMillis = UTC ? 0 : TimeZone.getDefault().getOffset(now.toEpochMilli());
        return now.atZone(ZoneOffset.ofTotalSeconds(offsetMillis / 1000));
    }

    /**
     * Whether the zone is UTC beyond doubt.
     *
     * @param named the zone that the process was given, if any
     * @param link the machine's link to the file of its zone
     */
    static boolean isUtc(@Nullable String named, Path link) {
        try {
            String zone = named != null ? named : Files.readSymbolicLink(link).toString();
            return zone.equals("UTC") || zone.endsWith("/UTC");
        } catch (IOException noLink) {
            return false;
        }
    }
}
