package dev.vedette.tools.connection;

import dev.vedette.info.InfoFields;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/**
 * Waits while a server prepares a snapshot. The server sends keepalives even if its save hangs, so the read timeout never
 * expires. This polls the save's progress with INFO instead, and reports it.
 */
public record SaveWatch(Connections connections, int timeoutSeconds, PrintWriter out) {

    /** Opens another connection to the same server. */
    @FunctionalInterface
    public interface Connections {
        RawConnection open() throws IOException, ToolException;
    }

    private static final long POLL_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** Redis reports progress only every 1,024 keys, which may hold all the data. A slow save at this rate must not fail. */
    private static final long SAVED_BYTES_PER_SECOND_MIN = 10 << 20;

    /** Returns once the next byte is not a keepalive. Throws if a save makes no progress; waits forever if INFO cannot show that. */
    public void awaitData(RawConnection server) throws IOException, ToolException {
        long pollNanos = Math.min(POLL_NANOS_MAX, TimeUnit.SECONDS.toNanos(timeoutSeconds) / 4);
        long polledNanos = System.nanoTime();
        long progressNanos = polledNanos;
        String previous = "";
        while (server.skipKeepalive()) {
            if (System.nanoTime() - polledNanos < pollNanos) {
                continue;
            }
            InfoFields info = query();
            polledNanos = System.nanoTime();
            String keys = savedKeys(info);
            String state = keys + " " + info.text("rdb_saves") + " " + info.text("aof_rewrites");
            if (keys.isEmpty() || !state.equals(previous)) {
                previous = state;
                progressNanos = polledNanos;
            }
            long stalledSeconds = TimeUnit.NANOSECONDS.toSeconds(polledNanos - progressNanos);
            if (stalledSeconds >= timeoutSeconds + info.number("used_memory", 0) / SAVED_BYTES_PER_SECOND_MIN) {
                throw ToolException.failed(server.address() + " sent no snapshot: its save has made no progress for "
                        + stalledSeconds + " s; check its log, disk and child process, or raise --timeout");
            }
            StatusLine.println(
                    out,
                    "Waiting: " + server.address() + " is preparing a snapshot"
                            + (keys.isEmpty() ? "" : " (" + keys + " keys saved)"));
        }
    }

    /** Returns an empty string if no save is running, or if its progress is unknown. */
    private static String savedKeys(InfoFields info) {
        boolean saving =
                info.number("rdb_bgsave_in_progress", 0) == 1 || info.number("aof_rewrite_in_progress", 0) == 1;
        return saving ? info.text("current_save_keys_processed") : "";
    }

    /** Returns no fields if INFO is refused or fails. */
    private InfoFields query() {
        try (RawConnection server = connections.open()) {
            return InfoFields.parse(server.call("INFO").text());
        } catch (IOException | ToolException unavailable) {
            return InfoFields.EMPTY;
        }
    }
}
