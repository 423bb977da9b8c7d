package dev.vedette.store.replication.role;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.command.ClientWatch;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps applications from staying on a former master. Many clients query a sentinel only when their connection closes, and a
 * sentinel that lags sends them back here.
 *
 * <p>A refused write closes its connection. Readers and subscribers cause no error, so they are closed a bounded number of times:
 * after the demotion, and after each sentinel's switch. A client that follows REDIRECT is exempt.
 *
 * <p>Right after the demotion, connections stay open without service until the sentinels name the successor. A client would otherwise
 * return here and fail a second time, which some retry loops, such as kombu's, do not survive.
 */
final class FormerMaster implements ClientWatch {

    /** The time that a client may take from a sentinel's reply to its connection. */
    static final long CONNECT_MILLIS = 1000;

    /** A sentinel that has not caught up this long after the demotion may never do so. */
    static final long SWITCH_MILLIS = 15_000;

    /** The longest time for which disconnections wait for a sentinel that is connected but has not switched. */
    static final long HOLD_MILLIS = 2000;

    /** Sentinels that have been gone for less than this may be restarting. */
    static final long ABSENCE_MILLIS = 60_000;

    static final long ISOLATION_CHECK_MILLIS = 2000;

    private static final int HELLO_BYTES_MAX = 4096;

    private final Instance instance;
    private final Dataset dataset;
    private final Applications applications;
    private final SentinelViews sentinels = new SentinelViews();
    private long demotedMillis;
    private long sweptMillis;
    private boolean isolated;
    /** The epoch for which the disconnections wait, or 0. */
    private long awaitedEpoch;

    FormerMaster(Instance instance, Dataset dataset, Applications applications) {
        this.instance = instance;
        this.dataset = dataset;
        this.applications = applications;
    }

    boolean isMonitored() {
        return !sentinels.isEmpty() || isMonitoredNow();
    }

    /** Unlike {@link #isMonitored}, becomes false again some time after the sentinels have left. */
    boolean isMonitoredNow() {
        return sentinels.anySeenSince(instance.clock.nowMillis() - ABSENCE_MILLIS)
                || applications.registry().all().stream().anyMatch(Session::isSentinel);
    }

    void hello(byte[] message) {
        if (dataset.keyspace.isBySlot() || message.length > HELLO_BYTES_MAX) {
            return;
        }
        boolean first = sentinels.isEmpty();
        if (sentinels.hello(
                new String(message, StandardCharsets.ISO_8859_1), demotedMillis > 0, instance.clock.nowMillis())) {
            after(CONNECT_MILLIS, this::sweep);
        }
        if (awaitedEpoch > 0 && !anySentinelLags()) {
            release();
        }
        if (first && !sentinels.isEmpty()) {
            after(ISOLATION_CHECK_MILLIS, this::checkIsolation);
        }
        updateWatch();
    }

    /** Call just before a failover makes this master a replica of the given server. */
    void demoting(String host, int port) {
        if (dataset.keyspace.isBySlot()) {
            // MOVED needs a key.
            applications.disconnect(
                    client -> client.isPostponed() && client.slot() < 0 && client.traffic.postponedWrite());
            return;
        }
        demotedMillis = instance.clock.nowMillis();
        hold(sentinels.epochOf(host, port));
        applications.disconnect(client -> !client.options.has(Flag.FOLLOWS_REDIRECTS) && waitsForMaster(client));
        applications.dispatcher().setWatch(this);
        after(CONNECT_MILLIS, this::sweep);
        after(SWITCH_MILLIS, () -> {
            if (sentinels.disagree()) {
                sweep();
            }
        });
    }

    private void hold(long epoch) {
        awaitedEpoch = epoch;
        if (!anySentinelLags()) {
            release();
            return;
        }
        applications.dispatcher().holdCloses();
        long demotion = demotedMillis;
        after(HOLD_MILLIS, () -> {
            if (demotion == demotedMillis) {
                release();
            }
        });
    }

    private boolean anySentinelLags() {
        Set<String> connected = applications.registry().all().stream()
                .filter(Session::isSentinel)
                .map(sentinel -> sentinel.options.name().split("-", -1)[1]) // the start of its ID
                .collect(Collectors.toSet());
        return sentinels
                .behind(awaitedEpoch, demotedMillis - SWITCH_MILLIS)
                .anyMatch(id -> connected.stream().anyMatch(id::startsWith));
    }

    private void release() {
        awaitedEpoch = 0;
        applications.dispatcher().releaseCloses();
    }

    void promoted() {
        release();
        demotedMillis = 0;
        sweptMillis = 0;
        updateWatch();
    }

    private void updateWatch() {
        boolean watches =
                dataset.replication.isReplica() ? demotedMillis > 0 || sentinels.startedAfterFailover() : isolated;
        applications.dispatcher().setWatch(watches ? this : null);
    }

    private void sweep() {
        sweptMillis = instance.clock.tick();
        applications.disconnect(client -> mayExpectMaster(client) && usesData(client));
    }

    /** A master in a network partition cannot learn that it has been replaced. Its clients may reach the new one. */
    private void checkIsolation() {
        isolated = !dataset.replication.isReplica()
                && dataset.control.refusal() != null
                && sentinels.isMajorityUnresponsive(instance.clock.nowMillis());
        updateWatch();
        if (isolated) {
            applications.disconnect(FormerMaster::usesData);
        }
        after(ISOLATION_CHECK_MILLIS, this::checkIsolation);
    }

    private void after(long delayMillis, Runnable task) {
        instance.clock.after(
                delayMillis, () -> applications.dispatcher().scripts().afterwards(task));
    }

    /** Monitoring and administration address this server on purpose. */
    private static boolean usesData(Session client) {
        return client.traffic.usedData() || client.isSubscribed() || waitsForMaster(client);
    }

    private static boolean waitsForMaster(Session client) {
        return client.isPostponed()
                || client.waiting() != null && !client.waiting().survivesRoleChange();
    }

    private boolean mayExpectMaster(Session client) {
        return dataset.replication.isReplica() && !client.options.has(Flag.FOLLOWS_REDIRECTS);
    }

    @Override
    public boolean admits(Session client, boolean mayReplicate) {
        if (client.traffic.useData() && client.createdMillis <= sweptMillis) {
            // The connection was idle during the sweep.
            after(CONNECT_MILLIS, () -> {
                if (mayExpectMaster(client) && applications.registry().get(client.id()) != null) {
                    applications.disconnect(client);
                }
            });
        }
        if (mayReplicate && client.createdMillis <= demotedMillis && mayExpectMaster(client)) {
            applications.disconnect(client);
            return false;
        }
        return true;
    }

    /** Libraries and workers retry after a closed connection, but pass READONLY on or exit. A user of redis-cli needs the error. */
    @Override
    public void failed(Session client, Command command, long replyStart) {
        if (!client.replies().lastError().contains("READONLY ") || !mayExpectMaster(client)) {
            return;
        }
        boolean retries = demotedMillis > 0 && command.has(CommandFlag.BLOCKING)
                || !client.options.libraryName().isEmpty() && client.createdMillis <= demotedMillis + SWITCH_MILLIS;
        if (retries && replyStart >= client.replies().output().takenBytes()) {
            client.replies().truncate(replyStart);
        }
        applications.disconnect(client);
    }
}
