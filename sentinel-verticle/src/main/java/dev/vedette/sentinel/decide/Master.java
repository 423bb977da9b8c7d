package dev.vedette.sentinel.decide;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A monitored master with its replicas, the other sentinels and the failover state.
 *
 * @param name the master's name, the key in {@link State#masters()}
 * @param settings the per-master options
 * @param node the server that is the master in this sentinel's configuration
 * @param configEpoch the epoch of that configuration; 0 for the initial configuration
 * @param vote this sentinel's last vote
 * @param down the ODOWN (objectively down) state
 * @param rebootSinceMs when a reboot was detected; NEVER once the master has replied PONG
 * @param replicas the known replicas
 * @param forgotten the replicas that SENTINEL RESET has removed, until the master has listed its replicas again
 * @param sentinels all other sentinels discovered for this master since the last SENTINEL RESET; persisted
 * @param failover this sentinel's failover, or {@link Failover#NONE}
 * @param deposed the previous master until it reports role:slave, otherwise null
 * @param restart the last restart while its data-loss check is running, otherwise null
 * @param previousFailover the last failover caused by MISCONF, or null
 * @param quorum the state of quorum mode, or null if the mode is off
 */
public record Master(
        String name,
        MasterSettings settings,
        MonitoredServer node,
        long configEpoch,
        Vote vote,
        DownState down,
        long rebootSinceMs,
        Roster<Address, Replica> replicas,
        List<Address> forgotten,
        Roster<String, KnownSentinel> sentinels,
        Failover failover,
        @Nullable Address deposed,
        @Nullable MasterRestart restart,
        @Nullable PreviousFailover previousFailover,
        @Nullable QuorumView quorum) {

    static Master created(String name, MasterSettings settings, Address address, long nowMs) {
        return created(name, settings, MonitoredServer.created(address, Info.Role.MASTER, nowMs), 0, new Vote(null, 0));
    }

    /** Creates a master with no known replicas, sentinels or failover history. */
    static Master created(String name, MasterSettings settings, MonitoredServer node, long configEpoch, Vote vote) {
        return new Master(
                name,
                settings,
                node,
                configEpoch,
                vote,
                DownState.UP,
                Moment.NEVER,
                Roster.by(Replica::address),
                List.of(),
                Roster.by(KnownSentinel::runId),
                Failover.NONE,
                null,
                null,
                null,
                null);
    }

    /**
     * Returns the address that clients should use: the promoted replica once it reports role:master, otherwise the
     * configured master. SENTINEL get-master-addr-by-name, hellos and sentinel.conf all use this address.
     */
    public Address currentAddress() {
        Address promoted = failover.promoted();
        return promoted != null && failover.state().compareTo(Failover.State.RECONF_SLAVES) >= 0
                ? promoted
                : node.address();
    }

    /**
     * Returns this master as clients must see it. From the promotion on, the promoted replica is the master and the former master a
     * replica, although the leader switches only after it has reconfigured the other replicas.
     */
    public Master asAnnounced() {
        Replica promoted = replicas.get(currentAddress());
        if (promoted == null) {
            return this;
        }
        return with(d -> {
            d.node = promoted.node();
            d.down = DownState.UP;
            d.replicas = replicas.without(promoted.address())
                    .with(Replica.created(node.address(), failover.stateSinceMs())
                            .with(node));
        });
    }

    /** Returns the number of votes in a majority of all known sentinels, including this one. */
    public int majority() {
        return (sentinels.size() + 1) / 2 + 1;
    }

    /** Returns the ID of the link to the server at this address. */
    public LinkId.ToNode linkTo(Address address) {
        return new LinkId.ToNode(name, address);
    }

    /** Returns the master or replica at this address, or null. */
    public @Nullable MonitoredServer nodeAt(Address address) {
        if (node.address().equals(address)) {
            return node;
        }
        Replica replica = replicas.get(address);
        return replica == null ? null : replica.node();
    }

    /** Returns the master or replica with this host name and port, whatever its IP, or null. */
    @Nullable
    MonitoredServer nodeNamed(Address address) {
        for (Replica replica : replicas) {
            if (replica.address().sameName(address)) {
                return replica.node();
            }
        }
        return node.address().sameName(address) ? node : null;
    }

    Master withNode(MonitoredServer changed) {
        if (node.address().equals(changed.address())) {
            return with(changed);
        }
        Replica replica = replicas.get(changed.address());
        return replica == null ? this : with(replica.with(changed));
    }

    Master with(MasterSettings newSettings) {
        return with(d -> d.settings = newSettings);
    }

    Master with(MonitoredServer newNode) {
        return with(d -> d.node = newNode);
    }

    Master configured(long epoch) {
        return with(d -> d.configEpoch = epoch);
    }

    Master with(Vote newVote) {
        return with(d -> d.vote = newVote);
    }

    Master with(DownState objectively) {
        return with(d -> d.down = objectively);
    }

    Master rebooting(long sinceMs) {
        return with(d -> d.rebootSinceMs = sinceMs);
    }

    Master with(Replica replica) {
        return with(d -> d.replicas = replicas.with(replica));
    }

    /** Returns a copy with one replica replaced, also in the failover state and in {@link #deposed}. */
    Master replacing(Replica gone, Replica by) {
        return with(d -> {
            d.replicas = replicas.without(gone.address()).with(by);
            if (gone.address().equals(failover.promoted())) {
                d.failover = failover.promoting(by.address());
            }
            if (gone.address().equals(deposed)) {
                d.deposed = by.address();
            }
        });
    }

    Master with(KnownSentinel sentinel) {
        return with(d -> d.sentinels = sentinels.with(sentinel));
    }

    Master with(Roster<String, KnownSentinel> known) {
        return with(d -> d.sentinels = known);
    }

    Master with(Failover newFailover) {
        return with(d -> d.failover = newFailover);
    }

    Master deposing(@Nullable Address old) {
        return with(d -> d.deposed = old);
    }

    Master withForgotten(List<Address> addresses) {
        return forgotten.equals(addresses) ? this : with(d -> d.forgotten = addresses);
    }

    Master withRestart(@Nullable MasterRestart how) {
        return with(d -> d.restart = how);
    }

    Master withPreviousFailover(@Nullable PreviousFailover replacement) {
        return with(d -> d.previousFailover = replacement);
    }

    Master withQuorum(@Nullable QuorumView view) {
        return with(d -> d.quorum = view);
    }

    Master without(Replica replica) {
        return with(d -> d.replicas = replicas.without(replica.address()));
    }

    private Master with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.done();
    }

    /** Mutable builder for modified copies of this record. */
    private final class Draft {
        final String name = name();
        MasterSettings settings = settings();
        MonitoredServer node = node();
        long configEpoch = configEpoch();
        Vote vote = vote();
        DownState down = down();
        long rebootSinceMs = rebootSinceMs();
        Roster<Address, Replica> replicas = replicas();
        List<Address> forgotten = forgotten();
        Roster<String, KnownSentinel> sentinels = sentinels();
        Failover failover = failover();

        @Nullable
        Address deposed = deposed();

        @Nullable
        MasterRestart restart = restart();

        @Nullable
        PreviousFailover previousFailover = previousFailover();

        @Nullable
        QuorumView quorum = quorum();

        Master done() {
            return new Master(
                    name,
                    settings,
                    node,
                    configEpoch,
                    vote,
                    down,
                    rebootSinceMs,
                    replicas,
                    forgotten,
                    sentinels,
                    failover,
                    deposed,
                    restart,
                    previousFailover,
                    quorum);
        }
    }
}
