package dev.vedette.store.connection;

import dev.vedette.store.command.ServerState;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.machine.Jars;
import dev.vedette.store.machine.ProcessLimits;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code maxclients} within what {@code ulimit -n} leaves, so that clients beyond it are refused in words, and dumps
 * and replicas still find a descriptor.
 */
final class ClientLimit {

    /** For listening sockets, replicas, dumps and the like, as in Redis. */
    private static final int RESERVED = 32;

    private static final int FEW_DESCRIPTORS = 2048;
    private static final int MANY_CLIENTS = 256;

    private final ServerState server;
    private final long descriptors;
    /** What the process itself has open: its jars, its selectors. */
    private final int own;

    /**
     * @param descriptors {@code ulimit -n}
     * @param own how many are open without any client
     */
    ClientLimit(ServerState server, long descriptors, int own) {
        this.server = server;
        this.descriptors = descriptors;
        this.own = own;
    }

    /** The limit of this process. Its own descriptors are those that are open now, and one for each jar. */
    static ClientLimit ofProcess(ServerState server) {
        long descriptors = ProcessLimits.descriptors();
        boolean few = descriptors <= FEW_DESCRIPTORS;
        if (few) {
            Jars.openAll();
        }
        int own = ProcessLimits.openDescriptors() - server.clients.count();
        return new ClientLimit(server, descriptors, few ? own : own + Jars.COUNT_MAX);
    }

    /** There are so many clients now: the jars get their descriptors long before a flood could take the last. */
    static void counted(int clients) {
        if (clients >= MANY_CLIENTS) {
            Jars.openAllSoon();
        }
    }

    private long clientsMax() {
        return descriptors == Long.MAX_VALUE ? Long.MAX_VALUE : descriptors - own - RESERVED;
    }

    /**
     * Lowers {@code maxclients} where there are not enough descriptors, and watches over CONFIG SET from then on.
     *
     * @return why the server cannot even begin, or null
     */
    @Nullable
    String apply() {
        long wanted = server.config.getLong("maxclients");
        long most = clientsMax();
        if (wanted > most) {
            server.log.log(
                    Level.WARNING,
                    "You requested maxclients of " + wanted + " requiring at least " + (wanted + own + RESERVED)
                            + " max file descriptors.");
            if (most <= 0) {
                return "Your current 'ulimit -n' of " + descriptors
                        + " is not enough for the server to start. Please increase your open file limit to at least "
                        + (own + RESERVED + 1) + ". Exiting.";
            }
            server.config.assign("maxclients", Long.toString(most));
            server.settings.maxClients = (int) most;
            server.log.log(
                    Level.WARNING,
                    "Current maximum open files is " + descriptors + ". maxclients has been reduced to " + most
                            + " to compensate for low ulimit. If you need higher maxclients increase 'ulimit -n'.");
        }
        server.config.onChange(this::refusal, "maxclients");
        return null;
    }

    private @Nullable String refusal(ServerConfig changed) {
        long most = clientsMax();
        return changed.getLong("maxclients") <= most
                ? null
                : "The operating system is not able to handle the specified number of clients, try with " + most;
    }
}
