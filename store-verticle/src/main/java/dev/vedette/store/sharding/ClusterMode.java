package dev.vedette.store.sharding;

import dev.vedette.commands.CommandTable;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.SlotSteps;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/** Assembles the parts of cluster mode, and keeps them in line with the map. */
public final class ClusterMode {

    private static final long CHECK_MILLIS = 200;
    private static final long FORGOTTEN_MILLIS = 60_000;

    public final ClusterState state;
    public final MapChanges changes;
    public final SlotSteps steps;
    public final HeldSlots heldSlots;
    public final MessageRelay relay;
    public final ControlAgent agent;
    public final ControlPlane controlPlane;

    private final Instance instance;
    private final Dataset dataset;
    private final Dispatcher dispatcher;
    private final SlotJournal journal;
    private final LostSlots lostSlots;
    private final Executor betweenCommands;

    /** The nodes that have recently left the map, each with the time at which it did. */
    private final Map<String, Long> forgotten = new HashMap<>();

    /** @param betweenCommands runs a task later, when no command or script is running */
    public ClusterMode(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            CommandTable<Command> commands,
            Dispatcher dispatcher,
            ControlAgent agent,
            ControlPlane controlPlane,
            MessageLinks links,
            Executor betweenCommands) {
        this.instance = instance;
        this.dataset = dataset;
        this.dispatcher = dispatcher;
        this.agent = agent;
        this.controlPlane = controlPlane;
        this.betweenCommands = betweenCommands;
        heldSlots = clients.heldSlots;
        steps = new SlotSteps(agent, slot -> dataset.keyspace.database(0).slotSize(slot) > 0);
        journal = new SlotJournal(instance, agent, steps.hasKeys(), betweenCommands);
        state = new ClusterState(instance, dataset.replication, agent, journal);
        changes = new MapChanges(instance, state, dataset.gate, agent, dispatcher, betweenCommands);
        relay = new MessageRelay(state, clients.pubSub, dataset.gate, links, betweenCommands);
        Router router = new Router(state, commands, dataset.keyspace.database(0), clients.heldSlots);
        lostSlots = new LostSlots(clients, commands, dispatcher.blocked(), router);
        dispatcher.setRouting(router);
    }

    /** Starts following the map. Call once, before any other map listener is added. */
    public void start() {
        agent.onMap(this::mapChanged);
        dataset.control.attachCluster(state::hasJoined, () -> {
            Map<String, Object> fields = state.summary();
            fields.putAll(state.details());
            return fields;
        });
        instance.config.afterChange(state::update, "cluster-require-full-coverage");
        instance.clock.after(CHECK_MILLIS, this::check);
    }

    /** Creates the extensions' view of the cluster. Call once, after {@link #start}. */
    public Shards shards(PeerLink.Dialer dialer) {
        PeerRequests requests =
                new PeerRequests(instance, nodeId -> PeerRequests.reachable(state, nodeId), dialer, betweenCommands);
        agent.onMap(map -> requests.mapChanged());
        return new ClusterShards(
                changes,
                heldSlots,
                () -> !dataset.replication.isReplica() && !dataset.persistence.isLoading(),
                requests);
    }

    private void check() {
        instance.clock.after(CHECK_MILLIS, this::check);
        instance.clock.tick();
        state.update();
        if (!state.isUp() && !dispatcher.scripts().mustDefer()) {
            lostSlots.redirectBlockedClients();
        }
    }

    private void mapChanged(ClusterMap map) {
        SlotLayout before = state.layout();
        state.setLayout(new SlotLayout(map, agent.nodeId()));
        journal.replay();
        if (!map.definitions().entries().isEmpty()) {
            betweenCommands.execute(dataset.extensions::followMap);
        }
        lostSlots.redirectBlockedClients();
        lostSlots.endSubscriptions(state.layout());
        relay.links().retain(map.nodes().keySet());
        if (before.map().clusterId().equals(map.clusterId())) {
            long now = instance.clock.nowMillis();
            before.map().nodes().keySet().stream()
                    .filter(id -> !map.nodes().containsKey(id))
                    .forEach(id -> forgotten.put(id, now));
            forgotten.values().removeIf(millis -> now - millis > FORGOTTEN_MILLIS);
            followLastSlot(before, state.layout());
        }
    }

    /** Returns whether the node has recently been removed from the map. */
    public boolean wasForgotten(String nodeId) {
        return forgotten.containsKey(nodeId);
    }

    /** As in Redis, a master that has given away its last slot key by key becomes a replica of the new owner. */
    private void followLastSlot(SlotLayout before, SlotLayout after) {
        Shard own = after.shard();
        if (own == null
                || !after.isMaster()
                || !own.slots().isEmpty()
                || !after.marks().isEmpty()
                || !instance.config.getBool("cluster-allow-replica-migration")) {
            return;
        }
        for (SlotMark mark : before.marks()) {
            Shard owner = after.owner(mark.slot());
            // A full sync would delete any keys that were left behind.
            if (!mark.importing() && owner != null && dataset.keyspace.size() == 0) {
                String masterId = owner.leader().nodeId();
                instance.log.log(Level.INFO, "This master has no slots left; becoming a replica of " + masterId);
                agent.submit(new MapChange.Replicate(after.nodeId(), masterId), refusal -> {
                    if (refusal != null) {
                        instance.log.log(Level.WARNING, "This node stays a master: " + refusal);
                    }
                });
                return;
            }
        }
    }
}
