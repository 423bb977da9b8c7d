package dev.vedette.controller.simulation;

import dev.vedette.topology.Shard;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/** The machines of one mode, its clients, and the commands that an operator has. */
@NullUnmarked
abstract class Deployment {
    final World world;
    final Setup setup;
    final List<Machine> servers = new ArrayList<>();

    Deployment(World world, Setup setup) {
        this.world = world;
        this.setup = setup;
    }

    /** Starts and joins all machines. */
    abstract void create();

    /** Starts the parts of a server other than its store. */
    abstract void startServer(SimulatedProcess process);

    /** Runs a random command that is specific to the mode, without waiting for it. */
    abstract void anyCommand();

    /** Returns the advice of each member that knows this slot's state. An empty text means {@code ok}. */
    abstract List<String> advice(int slot);

    abstract Future<String> recoverShard(int slot, boolean force);

    /** Returns the machines that accept an operator's commands. */
    abstract List<Machine> members();

    abstract Future<String> recoverVotersAt(SimulatedProcess member, boolean force);

    /** Starts a new replica on this member's side of any network partition. */
    abstract void addReplica(int slot, Machine member);

    /** Returns the number of running servers in this slot's shard. */
    abstract long serverCount(int slot);

    /** Removes a stopped server or sentinel. */
    Future<String> forget(Machine member) {
        return forget(members(), member);
    }

    abstract Future<String> forget(List<Machine> side, Machine member);

    /** Returns the warning about zones in a running member's status, or an empty string. */
    abstract String zoneWarning();

    Machine newServer() {
        Machine server = new Machine(world, process -> {
            process.store = new SimulatedStore(process, setup);
            startServer(process);
        });
        servers.add(server);
        return server;
    }

    Machine startServerBeside(Machine neighbour) {
        Machine server = newServer();
        server.unreachable.addAll(neighbour.unreachable);
        world.machines.stream()
                .filter(other -> !other.reaches(neighbour))
                .forEach(other -> other.unreachable.add(server));
        server.start();
        return server;
    }

    Future<String> recoverVoters(boolean force) {
        return recoverVoters(members(), force);
    }

    Future<String> recoverVoters(List<Machine> side, boolean force) {
        return send(side, "RECOVER-VOTERS, force " + force, at -> recoverVotersAt(at, force))
                .onSuccess(reply -> world.ledger.votersRecovered(reply, force));
    }

    /** Creates the deployment, starts its clients and waits until all copies are in sync. */
    final void createUnderLoad() {
        create();
        runClients();
        requireAllInSync();
    }

    /** Sends commands to every server, so that a replaced master keeps its clients. */
    private void runClients() {
        world.after(world.random.nextInt(20, 300), this::runClients);
        int slot = world.random.nextInt(History.SLOTS / 2);
        for (Machine server : servers) {
            if (server.isRunning()) {
                server.store().serve(slot, world.chance(70));
                server.store().serve(slot + History.SLOTS / 2, world.chance(70));
            }
        }
        world.ledger.checkCopies();
    }

    /** Returns a slot that has confirmed no command since that time, or -1. */
    int blockedSlot(long sinceMs) {
        for (int slot = 0; slot < History.SLOTS; slot++) {
            if (!world.ledger.writtenSince(slot, sinceMs)) {
                return slot;
            }
        }
        return -1;
    }

    void requireWrites(String when) {
        long sinceMs = world.nowMs;
        world.require("writes resume " + when, () -> blockedSlot(sinceMs) < 0);
    }

    boolean isInSync(Machine server) {
        if (!world.writeQuorum) {
            return server.store().servedShard() != null
                    || server.store().replication().isLinked();
        }
        Shard shard = world.ledger.map == null
                ? null
                : world.ledger.map.shardOf(server.agent().nodeId());
        return shard != null
                && shard.phase() == Shard.Phase.ENFORCED
                && shard.inSync().contains(server.agent().state().self().copy())
                && server.agent().state().inSync();
    }

    void requireAllInSync() {
        world.require("all servers are in sync", () -> servers.stream().allMatch(this::isInSync));
    }

    Machine master(int slot) {
        return world.at(
                world.ledger.map.masterOf(world.ledger.owner(slot)).endpoint().toString());
    }

    List<Machine> replicas(int slot) {
        return world.ledger.map.replicasOf(world.ledger.owner(slot)).stream()
                .map(node -> world.at(node.endpoint().toString()))
                .toList();
    }

    /** Sends a command to one of the machines that are running. */
    Future<String> send(List<Machine> machines, String name, Function<SimulatedProcess, Future<String>> command) {
        List<Machine> running = machines.stream().filter(Machine::isRunning).toList();
        if (running.isEmpty()) {
            return Future.failedFuture("no such process is running");
        }
        Machine target = world.any(running);
        world.log("operator on " + target + ": " + name);
        return command.apply(target.process);
    }
}
