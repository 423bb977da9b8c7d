package dev.vedette.process;

import dev.vedette.process.system.UnixDatagram;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Implements sd_notify for {@code supervised systemd} and units of {@code Type=notify}: sends status datagrams to the
 * Unix socket named by NOTIFY_SOCKET.
 */
public final class NotifySocket {

    private final byte @Nullable [] socket;
    private final System.Logger log;

    private NotifySocket(byte @Nullable [] socket, System.Logger log) {
        this.socket = socket;
        this.log = log;
    }

    /**
     * Creates a notifier, which does nothing unless supervision is configured and NOTIFY_SOCKET is set.
     *
     * @param supervised the value of the directive; systemd and auto enable notifications
     */
    public static NotifySocket of(String supervised, Map<String, String> environment, System.Logger log) {
        boolean wanted = supervised.equals("systemd") || supervised.equals("auto");
        String path = environment.getOrDefault("NOTIFY_SOCKET", "");
        if (wanted && !path.isEmpty()) {
            log.log(
                    System.Logger.Level.INFO,
                    "Supervised by systemd. The unit's TimeoutStartSec and TimeoutStopSec must allow"
                            + " enough time to load and save the data.");
            byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
            if (bytes[0] == '@') {
                bytes[0] = 0; // the abstract namespace
            }
            return new NotifySocket(bytes, log);
        }
        if (supervised.equals("systemd")) {
            log.log(System.Logger.Level.WARNING, "systemd supervision requested, but NOTIFY_SOCKET not found");
        }
        if (supervised.equals("upstart")) {
            log.log(
                    System.Logger.Level.WARNING,
                    "supervised is upstart, but readiness is not signalled to upstart; remove 'expect' from the job");
        }
        return new NotifySocket(null, log);
    }

    /** Reports that the process is ready to serve. */
    public void ready() {
        send("STATUS=Ready to accept connections\nREADY=1\n");
    }

    /** Reports that the process is shutting down. */
    public void stopping() {
        send("STATUS=Shutting down\nSTOPPING=1\n");
    }

    private void send(String state) {
        byte[] path = socket;
        if (path != null && !UnixDatagram.send(path, state.getBytes(StandardCharsets.UTF_8), true)) {
            log.log(System.Logger.Level.WARNING, "Cannot reach the service manager at NOTIFY_SOCKET");
        }
    }
}
