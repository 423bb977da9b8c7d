package dev.vedette.store.connection;

import dev.vedette.machine.Jars;
import dev.vedette.machine.ProcessLimits;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.instance.Instance;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code maxclients} within the file descriptor limit, so that excess clients get an error reply and descriptors
 * remain for RDB files and replicas.
 */
final class ClientLimit {

    /** Descriptors reserved for listening sockets, replicas, RDB files and similar uses, as in Redis. */
    private static final int RESERVED = 32;

    private static final int FEW_DESCRIPTORS = 2048;
    private static final int MANY_CLIENTS = 256;

    private final Instance instance;
    private final long descriptors;
    /** Descriptors that the process itself uses, such as for jars and selectors. */
    private final int own;

    /**
     * @param descriptors the limit from {@code ulimit -n}
     * @param own the number of descriptors in use without any client
     */
    ClientLimit(Instance instance, long descriptors, int own) {
        this.instance = instance;
        this.descriptors = descriptors;
        this.own = own;
    }

    /** Returns the limit for this process. It allows for the descriptors that are open now and for all jars. */
    static ClientLimit ofProcess(Instance instance, ClientRegistry registry) {
        long descriptors = ProcessLimits.descriptors();
        boolean few = descriptors <= FEW_DESCRIPTORS;
        if (few) {
            Jars.openAll();
        }
        int own = ProcessLimits.openDescriptors() - registry.count();
        return new ClientLimit(instance, descriptors, few ? own : own + Jars.COUNT_MAX);
    }

    /** Opens all jars once there are many clients, long before a connection flood could use up the descriptors. */
    static void counted(int clients) {
        if (clients >= MANY_CLIENTS) {
            Jars.openAllSoon();
        }
    }

    private long clientsMax() {
        return descriptors == Long.MAX_VALUE ? Long.MAX_VALUE : descriptors - own - RESERVED;
    }

    /**
     * Lowers {@code maxclients} if there are too few descriptors, and makes CONFIG SET reject values that are too high.
     *
     * @return an error message if the server cannot start at all, otherwise null
     */
    @Nullable
    String apply() {
        long wanted = instance.config.getLong("maxclients");
        long most = clientsMax();
        if (wanted > most) {
            instance.log.log(
                    Level.WARNING,
                    "maxclients " + wanted + " needs at least " + (wanted + own + RESERVED) + " file descriptors.");
            if (most <= 0) {
                return "Cannot start with an open file limit of " + descriptors + ". Raise 'ulimit -n' to at least "
                        + (own + RESERVED + 1) + ".";
            }
            instance.config.assign("maxclients", Long.toString(most));
            instance.reloadSettings();
            instance.log.log(
                    Level.WARNING,
                    "Reduced maxclients to " + most + " because the open file limit is " + descriptors
                            + ". Raise 'ulimit -n' to allow more clients.");
        }
        instance.config.onChange(this::refusal, "maxclients");
        return null;
    }

    private @Nullable String refusal(ServerConfig changed) {
        long most = clientsMax();
        return changed.getLong("maxclients") <= most
                ? null
                : "The operating system is not able to handle the specified number of clients, try with " + most;
    }
}
