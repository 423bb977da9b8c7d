package dev.vedette.controller.simulation;

import dev.vedette.controller.Handover;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.controller.agent.Siblings;
import dev.vedette.controller.agent.Store;
import dev.vedette.net.HostPort;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.quorum.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullUnmarked;

/** PSYNC between simulated stores. It calls the agent at the points at which the real store does. */
@NullUnmarked
final class SimulatedReplication implements Store.Replication, Handover.Clients {
    /** A connection from a replica to its master. */
    private static final class Link {
        SimulatedReplication master;
        SimulatedReplication replica;
        CopyIdentity identity;
        Pipe up;
        Pipe down;
        long id;
        String replid;

        /** The newest stream that the replica has received, or null before the master's reply. */
        History received;

        long acknowledged;

        /** The last confirmation that the replica has returned. */
        long confirmed;

        long masterAckOffset;
    }

    /** True while this replica loads a snapshot. */
    boolean syncing;

    /** Whether this master's backlog is too short for any partial resync. */
    boolean backlogLost;

    private final SimulatedStore store;
    private final SimulatedProcess process;
    private final List<Link> replicas = new ArrayList<>();
    private final List<Link> connecting = new ArrayList<>();
    private HostPort master;
    private Link upstream;
    private long term;
    private long linkIds;
    private boolean fenced;
    private boolean frozen;
    private boolean paused;

    SimulatedReplication(SimulatedStore store) {
        this.store = store;
        process = store.process;
    }

    boolean acceptsWrites() {
        return master == null && !frozen && !paused;
    }

    boolean isLinked() {
        return upstream != null && upstream.received != null && !syncing;
    }

    /** Runs the server's FAILOVER. */
    void handOver() {
        handOver(_ -> true);
    }

    void handOver(Predicate<Machine> target) {
        List<Link> links = replicas.stream()
                .filter(link -> target.test(link.replica.process.machine))
                .toList();
        MapChange promotion =
                links.isEmpty() ? null : store.agent.links().promotion(process.world.any(links).id, store.offset());
        if (promotion != null) {
            store.agent.submit(promotion, _ -> {});
        }
    }

    private void connectIn(long delayMs) {
        long startedIn = term;
        process.after(delayMs, () -> {
            if (term != startedIn) {
                return;
            }
            Machine target = process.world.at(master.toString());
            CopyIdentity identity = store.agent.identity();
            if (syncing || identity == null || !target.isUp()) {
                connectIn(100);
                return;
            }
            Link link = new Link();
            link.master = target.store().replication();
            link.replica = this;
            link.identity = fenced ? identity : null;
            link.up = new Pipe(process.machine, target.process);
            link.down = new Pipe(target, process);
            upstream = link;
            History position = store.positionLost ? History.EMPTY : store.data;
            if (process.machine.talksWith(target)) {
                link.master.connecting.add(link);
                link.up.send(() -> link.master.accept(link, position));
            } else {
                lost(link);
            }
        });
    }

    private void accept(Link link, History position) {
        connecting.remove(link);
        if (store.agent.links().refusal(link.identity) != null) {
            link.down.send(() -> link.replica.lost(link));
            return;
        }
        History data = store.data;
        boolean partial = position.length > 0 && data.startsWith(position) && !backlogLost;
        link.id = ++linkIds;
        link.replid = store.replid;
        replicas.add(link);
        if (link.identity != null) {
            store.agent.links().progressed(link.id, link.identity, partial, new Mark(0, link.confirmed));
        }
        link.down.send(partial ? () -> link.replica.receive(link, data) : () -> link.replica.load(link, data));
        requestConfirmation(link);
    }

    /** A snapshot that has arrived is loaded even if the link closes, but not after a role change. */
    private void load(Link link, History snapshot) {
        if (!link.equals(upstream)) {
            return;
        }
        store.agent.fullSyncBegins();
        syncing = true;
        store.loading = true;
        link.received = snapshot;
        store.discard();
        long startedIn = term;
        process.after(process.world.chance(25) || link.master.backlogLost ? 900 : 30, () -> {
            if (term == startedIn) {
                syncing = false;
                store.loading = false;
                store.replid = link.replid;
                process.machine.moved = false;
                store.apply(snapshot);
                store.agent.fullSyncEnded();
                process.after(process.world.latencyMs(), () -> receive(link, link.received));
            }
        });
    }

    void send() {
        History data = store.data;
        for (Link link : replicas) {
            link.down.send(() -> link.replica.receive(link, data));
        }
    }

    void requestConfirmation() {
        replicas.forEach(this::requestConfirmation);
    }

    private void requestConfirmation(Link link) {
        long number = store.replies().requestedConfirmation();
        if (number > 0 && link.identity != null) {
            link.down.send(() -> link.replica.confirm(link, number));
        }
    }

    /** The request waits behind a snapshot that is being loaded. */
    private void confirm(Link link, long number) {
        if (link.equals(upstream) && syncing) {
            process.after(100, () -> confirm(link, number));
        } else if (link.equals(upstream)) {
            link.up.send(() -> {
                link.confirmed = Math.max(link.confirmed, number);
                link.master.report(link);
            });
        }
    }

    private void report(Link link) {
        if (replicas.contains(link) && link.identity != null) {
            store.agent
                    .links()
                    .progressed(link.id, link.identity, true, new Mark(link.masterAckOffset, link.confirmed));
        }
    }

    private void receive(Link link, History data) {
        link.received = data;
        if (link.equals(upstream) && !syncing) {
            store.replid = link.replid;
            store.agent.linkChanged(false);
            process.machine.moved = false;
            store.apply(data);
            acknowledge();
        }
    }

    /** A real replica does this every second. The simulation does it only after a stall, which saves events. */
    void repeatAcknowledgement() {
        if (isLinked()) {
            upstream.acknowledged = 0;
            acknowledge();
        }
    }

    void acknowledge() {
        Link link = upstream;
        long offset = store.acknowledgedOffset();
        if (isLinked() && offset > link.acknowledged) {
            link.acknowledged = offset;
            link.up.send(() -> {
                link.masterAckOffset = offset;
                link.master.report(link);
            });
        }
    }

    private void lost(Link link) {
        if (link.equals(upstream)) {
            upstream = null;
            connectIn(40);
        }
    }

    private void gone(Link link) {
        if (replicas.remove(link)) {
            store.agent.links().closed(link.id);
        }
    }

    void closeAll() {
        detach();
        replicas.addAll(connecting);
        closeReplicas();
    }

    @Override
    public void closeReplicas() {
        for (Link link : replicas) {
            link.down.send(() -> link.replica.lost(link));
            process.after(0, () -> store.agent.links().closed(link.id));
        }
        replicas.clear();
    }

    @Override
    public void detach() {
        term++;
        store.loading &= !syncing;
        syncing = false;
        Link link = upstream;
        upstream = null;
        if (link != null) {
            link.up.send(() -> link.master.gone(link));
        }
    }

    @Override
    public void follow(HostPort address, boolean fenced, boolean mayLoseWrites) {
        this.fenced = fenced;
        detach();
        master = address;
        connectIn(1);
    }

    @Override
    public Siblings siblings() {
        return new SimulatedSiblings(store);
    }

    @Override
    public void lead() {
        String previous = store.replid;
        store.renewReplid();
        store.replid = Lineage.successorId(previous, store.replid);
        detach();
        master = null;
    }

    @Override
    public boolean isReplica() {
        return master != null;
    }

    @Override
    public int portOf(Endpoint endpoint) {
        return endpoint.port();
    }

    @Override
    public void configure(HostPort address) {
        master = address;
    }

    @Override
    public void begin(boolean connect) {}

    @Override
    public void freeze(boolean value) {
        frozen = value;
    }

    @Override
    public void closeClients() {}

    @Override
    public Handover.Clients failoverPause() {
        return this;
    }

    @Override
    public boolean pausePops() {
        return false;
    }

    @Override
    public void pauseWrites() {
        paused = true;
    }

    @Override
    public void resume() {
        paused = false;
    }
}
