package dev.vedette.node;

import dev.vedette.net.HostPort;
import dev.vedette.sentinel.SentinelControl;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a running node in line with its group: takes the settings from the map, forgets removed hosts, and records the mode. Each round
 * compares the facts and repeats whatever is missing, so a node that was cut off or restarted catches up. Thread-safe.
 */
final class GroupUpkeep {

    private static final long ROUND_MILLIS = 2000;

    /** A group without a map has no log that would deliver a missed change, so its nodes poll each other. */
    private static final int ROUNDS_PER_POLL = 5;

    /** The rest of the node. */
    interface Listener {
        void hostsChanged(List<String> hosts);

        void modeChanged(boolean writeQuorum);

        /** Called in every round once this node has been removed. */
        void removed();
    }

    private final Vertx vertx;
    private final NodeOptions options;
    private final int serverPort;
    private final SentinelControl sentinel;
    private final PeerExchange exchange;
    private final SettingsKeeper keeper;
    private final GroupHosts hosts;
    private final Listener listener;
    private List<String> lastHosts = List.of();
    private boolean hadMap;

    GroupUpkeep(
            Vertx vertx,
            NodeOptions options,
            int serverPort,
            SentinelControl sentinel,
            PeerExchange exchange,
            SettingsKeeper keeper,
            GroupHosts hosts,
            Listener listener) {
        this.vertx = vertx;
        this.options = options;
        this.serverPort = serverPort;
        this.sentinel = sentinel;
        this.exchange = exchange;
        this.keeper = keeper;
        this.hosts = hosts;
        this.listener = listener;
    }

    void start() {
        round(0);
    }

    private void round(long number) {
        refresh()
                .compose(group -> {
                    Future<?> polled = group.definitions() == null && number % ROUNDS_PER_POLL == 0
                            ? pollPeers()
                            : Future.succeededFuture();
                    return Future.join(keeper.merge(GroupChanges.ofMap(group)), polled, forgetRemoved(group));
                })
                .onComplete(_ -> vertx.setTimer(ROUND_MILLIS, _ -> round(number + 1)));
    }

    /** Reads the sentinel's view of the group, and notifies the listener of changes. */
    Future<SentinelControl.Group> refresh() {
        return sentinel.group(options.masterName()).map(this::compare);
    }

    private synchronized SentinelControl.Group compare(SentinelControl.Group group) {
        hosts.update(group.sentinels());
        List<String> current = hosts.all();
        if (!current.equals(lastHosts)) {
            lastHosts = current;
            listener.hostsChanged(lastHosts);
        }
        if (hadMap != (group.definitions() != null)) {
            hadMap = !hadMap;
            listener.modeChanged(hadMap);
        }
        if (keeper.settings().removals().containsKey(group.ownId())) {
            listener.removed();
        }
        return group;
    }

    private Future<?> pollPeers() {
        return Future.join(hosts.all().stream()
                .filter(host -> !host.equals(options.peers().self()))
                .map(host -> exchange.fetchSettings(host).compose(keeper::merge))
                .toList());
    }

    /** Succeeds if the sentinel knows no removed host any longer, and otherwise fails with the obstacle. */
    Future<Void> forgetRemoved() {
        return refresh().compose(this::forgetRemoved);
    }

    private Future<Void> forgetRemoved(SentinelControl.Group group) {
        List<Future<Void>> steps = new ArrayList<>();
        keeper.settings().removals().forEach((id, host) -> {
            // This node may have the address of a removed one.
            if (!host.equals(options.peers().self()) && !id.equals(group.ownId())) {
                steps.add(sentinel.forgetHost(
                        options.masterName(),
                        id,
                        new HostPort(host, options.sentinelPort()),
                        new HostPort(host, serverPort)));
            }
        });
        return Future.join(steps).mapEmpty();
    }
}
