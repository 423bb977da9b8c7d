package dev.vedette.launcher.node;

import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.spi.transport.Transport;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Which of the kernel's ways to wait for sockets the process uses: io_uring where it works, else epoll, else plain NIO.
 * Only that one is loaded; the constants of {@link io.vertx.core.transport.Transport} load all of them.
 *
 * @param name as INFO shows it
 * @param transport what Vert.x is to be built with
 * @param note a line for the log when the choice is not what was asked for, or null
 */
record TransportChoice(
        String name, Transport transport, @Nullable String note) {

    /** System property that names one: {@code io_uring}, {@code epoll} or {@code nio}; also as an environment variable. */
    private static final String PROPERTY = "vedette.transport";

    private static final String VARIABLE = "VEDETTE_TRANSPORT";

    /**
     * Netty's switch for polls that stay armed in io_uring. Such a poll tells of a change only, and Netty takes a read that
     * left nothing for the end of the news: when a reset comes behind bytes that are read together with it, nobody is told,
     * and the connection stays for ever. A poll for each read costs 3 to 10 % more processor time for commands that come one
     * at a time, and tells of what is the case.
     */
    private static final String ARMED_POLLS = "io.netty.iouring.pollAddMultishotEnabled";

    /** Netty's switch that keeps the kernel from counting a loop that waits for sockets as one that waits for a disk. */
    private static final String NO_IO_WAIT = "io.netty.iouring.enterNoIoWaitEnabled";

    static TransportChoice of() {
        if (System.getProperty(NO_IO_WAIT) == null) {
            System.setProperty(NO_IO_WAIT, "true");
        }
        if (System.getProperty(ARMED_POLLS) == null) {
            System.setProperty(ARMED_POLLS, "false"); // before Netty's io_uring is looked at for the first time
        }
        String wanted = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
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
            Transport transport = name.equals("epoll") ? new EpollTransport() : new OneRingTransport();
            return transport.isAvailable()
                    ? new TransportChoice(name, transport, null)
                    : nio("The transport " + name + " does not work here (" + transport.unavailabilityCause()
                            + "), using nio");
        } catch (LinkageError missing) {
            return nio("The transport asked for is not part of this build, using nio");
        }
    }

    private static TransportChoice nio(@Nullable String note) {
        return new TransportChoice("nio", NioTransport.INSTANCE, note);
    }
}
