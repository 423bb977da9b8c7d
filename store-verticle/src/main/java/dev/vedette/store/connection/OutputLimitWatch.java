package dev.vedette.store.connection;

import dev.vedette.store.config.OutputLimit;
import dev.vedette.store.config.OutputLimits;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import java.lang.System.Logger.Level;

/** Checks one client's unsent output against {@code client-output-buffer-limit}. Thread: the store's event loop. */
final class OutputLimitWatch {

    /** Keeps a client without credentials from filling the memory with error replies that it never reads. */
    private static final OutputLimit UNAUTHENTICATED = new OutputLimit(64 * 1024, 0, 0);

    private final Instance instance;
    private final ServerStats stats;
    private long overSoftLimitSinceMillis;

    OutputLimitWatch(Instance instance, ServerStats stats) {
        this.instance = instance;
        this.stats = stats;
    }

    /**
     * Returns whether {@code pending} bytes reach the hard or the soft limit, ignoring the soft limit's grace period.
     */
    boolean reaches(Session client, long pending) {
        OutputLimit limit = limitOf(client);
        return reaches(limit.hardBytes(), pending) || reaches(limit.softBytes(), pending);
    }

    private static boolean reaches(long limitBytes, long pending) {
        return limitBytes > 0 && pending >= limitBytes;
    }

    /** Returns whether the client must be disconnected, and if so calls {@link #report}. */
    boolean isOver(Session client, long pending) {
        OutputLimit limit = limitOf(client);
        boolean over = reaches(limit.hardBytes(), pending);
        if (reaches(limit.softBytes(), pending)) {
            long now = instance.clock.nowMillis();
            if (overSoftLimitSinceMillis == 0) {
                overSoftLimitSinceMillis = now;
            }
            over |= now - overSoftLimitSinceMillis > limit.softSeconds() * 1000L;
        } else {
            overSoftLimitSinceMillis = 0;
        }
        if (over) {
            report(client);
        }
        return over;
    }

    /** Logs and counts a disconnection for exceeding the output limit. */
    void report(Session client) {
        instance.log.log(
                Level.WARNING,
                "Client id=" + client.id() + " addr=" + client.connection().remoteAddress()
                        + " scheduled to be closed ASAP for overcoming of output buffer limits.");
        stats.increment(Counter.OUTPUT_LIMIT_DISCONNECTIONS);
    }

    private OutputLimit limitOf(Session client) {
        if (!client.isAuthenticated()
                && client.account() != null
                && client.account().requiresLogin()) {
            return UNAUTHENTICATED;
        }
        OutputLimits limits = instance.settings().outputLimits;
        return client.isSubscribed() ? limits.pubsub() : limits.normal();
    }
}
