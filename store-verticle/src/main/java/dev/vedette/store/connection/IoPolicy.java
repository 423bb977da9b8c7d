package dev.vedette.store.connection;

import dev.vedette.store.config.ServerConfig;
import org.jspecify.annotations.Nullable;

/**
 * Decides how many I/O loops there are, and when sockets are on them. A request through an I/O loop takes two wake-ups more, so
 * the loops pay only while many clients keep the store's loop busy. Has no clock: {@link #endPeriod} is its time.
 */
final class IoPolicy {

    static final long PERIOD_MILLIS = 100;

    /** For test suites: stands in for a missing {@code io-threads}, with every socket on an I/O loop. */
    static final String FORCING_VARIABLE = "VEDETTE_FORCE_IO_THREADS";

    private static final int PROCESSORS_MIN = 4;
    private static final int DEFAULT_THREADS_MAX = 10;
    /** Active clients from which the loops are used, for each unit of {@code events-per-io-thread}. */
    private static final long CLIENTS_PER_EVENT = 4;
    /** Writes in a period from which the loops are used: by default about a quarter of what one loop can do. */
    private static final int DEFAULT_WRITES_MIN = 3000;

    private static final int CONFIGURED_WRITES_MIN = 200;
    /** So many bytes cost about as much as a write does by itself. */
    private static final int WRITE_BYTES = 16 * 1024;
    /** After so many periods below half of the thresholds the sockets come back. */
    private static final int CALM_PERIODS = 20;
    /** A connection that is opened for a few commands is not worth moving. */
    private static final int SOCKET_WRITES_MIN = 8;

    /** What the policy remembers of one socket. */
    static final class Activity {
        private long period = -1;
        private long writes;
    }

    private final int threads;
    private final int writesMin;
    private final boolean forced;
    private boolean always;
    private long clientsMin;
    private long period;
    private int clients;
    private long writes;
    private int calmPeriods = CALM_PERIODS;

    /** {@code forcing} is the value of {@link #FORCING_VARIABLE}, if any. */
    IoPolicy(ServerConfig config, int processors, @Nullable String forcing) {
        boolean configured = config.isGiven("io-threads");
        int forcedThreads = forcing != null && forcing.matches("[1-9][0-9]?") ? Integer.parseInt(forcing) : 0;
        this.forced = !configured && forcedThreads > 0;
        this.writesMin = configured ? CONFIGURED_WRITES_MIN : DEFAULT_WRITES_MIN;
        if (configured) {
            this.threads = config.getInt("io-threads");
        } else {
            this.threads = forced ? forcedThreads : defaultThreads(processors);
        }
    }

    /** Leaves a quarter of the processors to the collector, snapshots and the kernel. */
    private static int defaultThreads(int processors) {
        return processors < PROCESSORS_MIN ? 1 : Math.min(processors * 3 / 4, DEFAULT_THREADS_MAX);
    }

    /** As in Redis, {@code io-threads} counts the thread that runs the commands, too. */
    int loops() {
        return threads - 1;
    }

    /** As in Valkey, {@code events-per-io-thread 0} uses the loops whatever the load. */
    void configure(ServerConfig config) {
        clientsMin = CLIENTS_PER_EVENT * config.getInt("events-per-io-thread");
        always = forced || clientsMin == 0;
        calmPeriods = CALM_PERIODS;
    }

    /** Counts a write, and returns whether that socket belongs on an I/O loop. */
    boolean wrote(Activity socket, long bytes) {
        if (socket.period != period) {
            socket.period = period;
            clients++;
        }
        writes += 1 + bytes / WRITE_BYTES;
        return (++socket.writes >= SOCKET_WRITES_MIN || always) && usesLoops();
    }

    void endPeriod() {
        int share = calmPeriods < CALM_PERIODS ? 2 : 1;
        boolean busy = clients >= clientsMin / share && writes >= writesMin / share;
        calmPeriods = busy ? 0 : Math.min(calmPeriods + 1, CALM_PERIODS);
        period++;
        clients = 0;
        writes = 0;
    }

    boolean usesLoops() {
        return always || calmPeriods < CALM_PERIODS;
    }
}
