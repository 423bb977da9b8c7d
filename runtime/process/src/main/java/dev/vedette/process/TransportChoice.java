package dev.vedette.process;

import dev.vedette.net.VertxInternals;
import io.vertx.core.spi.transport.Transport;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Selects the network transport: io_uring if available, then epoll, then NIO. Loads only the selected one, whereas the
 * constants of {@link io.vertx.core.transport.Transport} would load all of them.
 *
 * @param name the name shown in INFO
 * @param transport the transport for building Vert.x
 * @param note a log line if the requested transport was unavailable, or null
 */
public record TransportChoice(
        String name, Transport transport, @Nullable String note) {

    /** The system property and the environment variable that force {@code io_uring}, {@code epoll} or {@code nio}. */
    private static final String PROPERTY = "vedette.transport";

    private static final String VARIABLE = "VEDETTE_TRANSPORT";

    /**
     * Netty's switch for multishot polls in io_uring, which we turn off. They are edge-triggered, and Netty stops
     * reading once the socket is drained. A reset that arrives together with the last bytes is then missed, and the
     * connection leaks. A new poll per read is level-triggered, and costs slightly more CPU for unpipelined commands.
     */
    private static final String MULTISHOT_POLLS = "io.netty.iouring.pollAddMultishotEnabled";

    /** Netty's switch that stops the kernel from accounting an idle event loop as iowait. */
    private static final String NO_IO_WAIT = "io.netty.iouring.enterNoIoWaitEnabled";

    public static TransportChoice of() {
        return of(System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, "")));
    }

    public static TransportChoice of(String wanted) {
        if (System.getProperty(NO_IO_WAIT) == null) {
            System.setProperty(NO_IO_WAIT, "true");
        }
        if (System.getProperty(MULTISHOT_POLLS) == null) {
            System.setProperty(MULTISHOT_POLLS, "false"); // must precede Netty's io_uring initialization
        }
        String name = wanted.toLowerCase(Locale.ROOT);
        return switch (name) {
            case "nio" -> nio(null);
            case "epoll", "io_uring" -> orNio(name);
            default -> best();
        };
    }

    private static TransportChoice best() {
        for (String name : List.of("io_uring", "epoll")) {
            TransportChoice choice = orNio(name);
            if (choice.note() == null) {
                return choice;
            }
        }
        return nio(null);
    }

    private static TransportChoice orNio(String name) {
        try {
            Transport transport =
                    name.equals("epoll") ? VertxInternals.epoll() : VertxInternals.ioUring(RingLoops::new);
            return transport.isAvailable()
                    ? new TransportChoice(name, transport, null)
                    : nio("The transport " + name + " is not available (" + transport.unavailabilityCause()
                            + "), using nio");
        } catch (LinkageError missing) {
            return nio("The requested transport is not part of this build, using nio");
        }
    }

    private static TransportChoice nio(@Nullable String note) {
        return new TransportChoice("nio", VertxInternals.nio(), note);
    }
}
