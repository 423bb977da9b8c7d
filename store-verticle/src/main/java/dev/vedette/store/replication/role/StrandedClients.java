package dev.vedette.store.replication.role;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.command.ClientWatch;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.nio.charset.StandardCharsets;

/**
 * Keeps applications from staying on a former master. Many clients query a sentinel only when their connection closes, and a
 * sentinel that lags sends them back here.
 *
 * <p>A connection is <em>suspect</em> if it was opened while a sentinel may have named this server. It is closed at its first
 * write. Suspect readers and subscribers are closed whenever a sentinel has caught up. A sentinel that this server has never
 * seen may lag too, so any other connection is closed if it keeps writing. A client that follows REDIRECT is exempt.
 */
final class StrandedClients implements ClientWatch {

    /** The time that a client may take from a sentinel's reply to its connection. */
    static final long CONNECT_MILLIS = 1000;

    /** A sentinel that has not caught up this long after the demotion may never do so. */
    static final long SWITCH_MILLIS = 15_000;

    static final long KEEPS_WRITING_MILLIS = 1000;
    static final long ISOLATION_CHECK_MILLIS = 2000;

    private static final int HELLO_BYTES_MAX = 4096;

    private final Instance instance;
    private final Dataset dataset;
    private final Applications applications;
    private final SentinelViews sentinels = new SentinelViews();

    private long demotedMillis;

    /** Connections opened until then are suspect. */
    private long suspectUntilMillis;

    private boolean isolated;

    StrandedClients(Instance instance, Dataset dataset, Applications applications) {
        this.instance = instance;
        this.dataset = dataset;
        this.applications = applications;
    }

    boolean isMonitored() {
        return !sentinels.isEmpty() || applications.registry().all().stream().anyMatch(Session::isSentinel);
    }

    private boolean isSharded() {
        return dataset.keyspace.isBySlot();
    }

    void hello(byte[] message) {
        if (isSharded() || message.length > HELLO_BYTES_MAX) {
            return;
        }
        ReplicationState state = dataset.replication;
        String master = state.isReplica() ? state.masterHost() + ":" + state.masterPort() : null;
        boolean first = sentinels.isEmpty();
        if (sentinels.hello(new String(message, StandardCharsets.ISO_8859_1), master, instance.clock.nowMillis())) {
            sentinelCaughtUp();
        } else if (master != null && sentinels.anyLags()) {
            suspectUntilMillis = Long.MAX_VALUE;
        }
        if (first && !sentinels.isEmpty()) {
            after(ISOLATION_CHECK_MILLIS, this::checkIsolation);
        }
        updateWatch();
    }

    /** Call just before a failover makes this master a replica of the given server. */
    void demoting(String host, int port) {
        demotedMillis = instance.clock.nowMillis();
        isolated = false;
        if (isSharded()) {
            // MOVED needs a key.
            applications.disconnect(
                    client -> client.isPostponed() && client.slot() < 0 && client.traffic.postponedWrite());
            return;
        }
        applications.disconnect(client -> !client.options.has(Flag.FOLLOWS_REDIRECTS) && waitsForMaster(client));
        sentinels.demoted(host + ":" + port);
        sentinelCaughtUp();
        if (sentinels.anyLags()) {
            long demotion = demotedMillis;
            after(SWITCH_MILLIS, () -> {
                if (demotion == demotedMillis && sentinels.anyLags()) {
                    disconnectSuspects(Long.MAX_VALUE);
                }
            });
        }
        applications.dispatcher().setWatch(this);
    }

    private static boolean waitsForMaster(Session client) {
        return client.isPostponed()
                || client.waiting() != null && !client.waiting().survivesRoleChange();
    }

    void promoted() {
        demotedMillis = 0;
        suspectUntilMillis = 0;
        updateWatch();
    }

    private void updateWatch() {
        boolean watches = dataset.replication.isReplica() ? sentinels.mayBeFormerMaster() : isolated;
        applications.dispatcher().setWatch(watches ? this : null);
    }

    private void sentinelCaughtUp() {
        long untilMillis = instance.clock.nowMillis() + CONNECT_MILLIS;
        suspectUntilMillis = sentinels.anyLags() ? Long.MAX_VALUE : untilMillis;
        after(CONNECT_MILLIS, () -> disconnectSuspects(untilMillis));
    }

    private void disconnectSuspects(long openedUntilMillis) {
        applications.disconnect(
                client -> client.createdMillis <= openedUntilMillis && isSuspect(client) && usesData(client));
    }

    /** A master in a network partition cannot learn that it has been replaced. Its clients may reach the new one. */
    private void checkIsolation() {
        isolated = !dataset.replication.isReplica()
                && dataset.control.refusal() != null
                && sentinels.isMajorityUnresponsive(instance.clock.nowMillis());
        updateWatch();
        if (isolated) {
            applications.disconnect(StrandedClients::usesData);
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

    private boolean isSuspect(Session client) {
        return client.createdMillis <= suspectUntilMillis && mayExpectMaster(client);
    }

    private boolean mayExpectMaster(Session client) {
        return dataset.replication.isReplica() && !client.options.has(Flag.FOLLOWS_REDIRECTS);
    }

    @Override
    public boolean admits(Session client, Command command, boolean mayReplicate) {
        boolean firstUse = client.traffic.useData();
        if (!isSuspect(client)) {
            return true;
        }
        if (mayReplicate && reconnectsWithoutError(client, command)) {
            applications.disconnect(client);
            return false;
        }
        // An idle connection has missed the earlier checks. PUBLISH, or a write to a writable replica, causes no error.
        if (firstUse && (mayReplicate || instance.clock.nowMillis() > suspectUntilMillis)) {
            after(CONNECT_MILLIS, () -> {
                if (isSuspect(client) && applications.registry().get(client.id()) != null) {
                    applications.disconnect(client);
                }
            });
        }
        return true;
    }

    /**
     * Libraries and workers retry after a closed connection, but pass READONLY on or exit. Other new clients, such as
     * redis-cli, need the error. So does a library that still connects long after the failover.
     */
    private boolean reconnectsWithoutError(Session client, Command command) {
        return client.createdMillis <= demotedMillis
                || command.has(CommandFlag.BLOCKING)
                || !client.options.libraryName().isEmpty() && client.createdMillis <= demotedMillis + SWITCH_MILLIS;
    }

    @Override
    public void failed(Session client, String error) {
        if (!error.contains("READONLY ") || !mayExpectMaster(client)) {
            return;
        }
        long refusedMillis = client.traffic.refusedWrite(instance.clock.nowMillis());
        if (isSuspect(client) || refusedMillis >= KEEPS_WRITING_MILLIS) {
            applications.disconnect(client);
        }
    }
}
