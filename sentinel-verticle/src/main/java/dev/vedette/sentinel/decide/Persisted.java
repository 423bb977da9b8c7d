package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The part of {@link State} that is stored in sentinel.conf. {@link #of} extracts it, and {@link #restore} rebuilds the
 * state. The caller adds the global options, such as announce-ip and sentinel-user.
 *
 * @param myId the {@code sentinel myid} value
 * @param currentEpoch the {@code sentinel current-epoch} value
 * @param masters one entry per {@code sentinel monitor} line, in order
 */
public record Persisted(String myId, long currentEpoch, List<Entry> masters) {

    public Persisted {
        masters = List.copyOf(masters);
    }

    /**
     * The persistent state of one master.
     *
     * @param address the master's address; the promoted replica in the last phase of a failover
     * @param configEpoch the {@code sentinel config-epoch} value
     * @param leaderEpoch the {@code sentinel leader-epoch} value
     * @param replicas the {@code sentinel known-replica} lines; the old master replaces a promoted replica
     * @param sentinels the {@code sentinel known-sentinel} lines
     */
    public record Entry(
            String name,
            MasterSettings settings,
            Address address,
            long configEpoch,
            long leaderEpoch,
            List<Address> replicas,
            List<Known> sentinels) {

        public Entry {
            replicas = List.copyOf(replicas);
            sentinels = List.copyOf(sentinels);
        }
    }

    /** A known-sentinel line. */
    public record Known(String runId, Address address) {}

    /** Returns the state of a new sentinel that monitors no masters. */
    public static State fresh(String myId) {
        return new Persisted(myId, 0, List.of()).restore();
    }

    /** Extracts the part of the state that must survive a restart. */
    public static Persisted of(State state) {
        List<Entry> entries = new ArrayList<>(state.masters().size());
        for (Master master : state.masters()) {
            Address current = master.currentAddress();
            List<Address> replicas = new ArrayList<>(master.replicas().size());
            for (Replica replica : master.replicas()) {
                replicas.add(replica.address().equals(current) ? master.node().address() : replica.address());
            }
            List<Known> sentinels = new ArrayList<>(master.sentinels().size());
            for (KnownSentinel sentinel : master.sentinels()) {
                sentinels.add(new Known(sentinel.runId(), sentinel.address()));
            }
            entries.add(new Entry(
                    master.name(),
                    master.settings(),
                    current,
                    master.configEpoch(),
                    master.vote().epoch(),
                    replicas,
                    sentinels));
        }
        return new Persisted(state.myId(), state.currentEpoch(), entries);
    }

    /** Builds the initial state. {@link Event.Started} then sets its timestamps. */
    public State restore() {
        Roster<String, Master> restored = Roster.by(Master::name);
        Roster<String, Peer> peers = Roster.by(Peer::runId);
        long highest = currentEpoch;
        for (Entry entry : masters) {
            Master master = Master.created(
                    entry.name(),
                    entry.settings(),
                    MonitoredServer.created(entry.address(), Info.Role.MASTER, NEVER),
                    entry.configEpoch(),
                    new Vote(null, entry.leaderEpoch()));
            for (Address address : entry.replicas()) {
                if (!address.equals(entry.address())) {
                    master = master.with(Replica.created(address, NEVER));
                }
            }
            for (Known known : entry.sentinels()) {
                if (!known.runId().equals(myId)) {
                    master = master.with(KnownSentinel.created(known.runId(), known.address(), NEVER));
                    peers = peers.with(new Peer(known.runId(), known.address(), Link.created(NEVER)));
                }
            }
            restored = restored.with(master);
            highest = Math.max(highest, Math.max(entry.configEpoch(), entry.leaderEpoch()));
        }
        // A hand-edited file may lack current-epoch, which must be at least the epoch of every vote and configuration.
        return new State(myId, highest, restored, peers, false, NEVER, NEVER, Set.of(), null);
    }
}
