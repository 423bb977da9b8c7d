package dev.vedette.controller.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Scenarios for the conditions of a reply whose absence random faults rarely expose. */
final class Confirmations {
    private static final long QUICK_MS = 100;

    private Confirmations() {}

    /** Even with its whole stream committed, the master cannot know whether it has been replaced. */
    static void isolatedMasterServesNoRead(Deployment deployment) {
        World world = deployment.world;
        Machine master = idleMaster(deployment);
        world.require("a read gets its reply", read(master));
        List<Machine> others = new ArrayList<>(world.machines);
        if (deployment.replicas(0).size() > 1 && world.chance(50)) {
            // One replica's confirmation is not enough, because another can be promoted.
            Machine companion = world.any(deployment.replicas(0));
            others.remove(companion);
            others.remove(master);
            new Faults(deployment).isolate(companion, others);
        }
        new Faults(deployment).isolate(master, others);
        if (world.await(5000, read(master))) {
            throw new AssertionError("Safety: an isolated master has replied to a read");
        }
    }

    /** The old master does not receive the map that promotes its only in-sync replica, but can still reach that replica. */
    static void promotedReplicaConfirmsNothing(Deployment deployment) {
        World world = deployment.world;
        Machine master = idleMaster(deployment);
        Machine successor = deployment.replicas(0).getFirst();
        Machine lost = deployment.replicas(0).getLast();
        lost.crash();
        world.require("a read gets its reply without the crashed replica", read(master));
        List<Machine> others = new ArrayList<>(world.machines);
        others.remove(successor);
        new Faults(deployment).isolate(master, others);
        world.require(
                "the replica is promoted",
                () -> !successor.store().replication().isReplica());
        if (world.await(5000, read(master))) {
            throw new AssertionError("Safety: a replaced master has replied to a read");
        }
    }

    /** The replicas may have been promoted since they sent a confirmation or an acknowledgement that is still on its way. */
    static void readNeedsItsOwnConfirmation(Deployment deployment) {
        World world = deployment.world;
        Machine master = idleMaster(deployment);
        master.lagMs = 300;
        // No reply waits for this change, as for an expiry. So its first reader opens a commit round.
        SimulatedStore store = master.store();
        store.apply(store.data.with(1, store.data.slot(1).next()));
        store.replication().send();
        BooleanSupplier first = read(master);
        world.run(150);
        master.unreachable.addAll(world.machines);
        BooleanSupplier second = read(master);
        BooleanSupplier ofTheChange = read(master, 1);
        world.require("the first read gets its reply", first);
        if (world.await(5000, second)) {
            throw new AssertionError("Safety: a read has used a confirmation that was requested before it arrived");
        }
        if (ofTheChange.getAsBoolean()) {
            throw new AssertionError("Safety: a read has used an acknowledgement that was sent before it arrived");
        }
    }

    /** Reads of committed data add nothing to the stream, and do not wait for the fsyncs of writes to other keys. */
    static void readsTouchNoDisk(Deployment deployment) {
        World world = deployment.world;
        Observer observer = new Observer(world, deployment);
        Machine master = idleMaster(deployment);
        observer.expect(observer.writeFor(100) > 0, "a write succeeds");
        deployment.servers.forEach(server -> server.fsyncMs = 400);
        long offset = master.store().offset();
        for (int i = 0; i < 20; i++) {
            observer.expect(world.await(QUICK_MS, read(master)), "a read waits for no fsync");
        }
        observer.expect(master.store().offset() == offset, "reads add nothing to the stream");
        master.store().append(master.store().data.next(), () -> {});
        world.run(1);
        observer.expect(world.await(QUICK_MS, read(master)), "a read does not wait for a write to another key");
    }

    /** Without writes, only the confirmations show that a replica has failed. */
    static void readsOutliveAReplica(Deployment deployment) {
        World world = deployment.world;
        Machine master = idleMaster(deployment);
        world.any(deployment.replicas(0)).lagMs = 60_000;
        new Observer(world, deployment).expect(world.await(1900, read(master)), "a read gets its reply in time");
    }

    private static Machine idleMaster(Deployment deployment) {
        deployment.create();
        deployment.requireAllInSync();
        deployment.world.run(1000);
        return deployment.master(0);
    }

    private static BooleanSupplier read(Machine master) {
        return read(master, 0);
    }

    /** Starts a read, and returns whether it has got its reply. */
    private static BooleanSupplier read(Machine master, int slot) {
        AtomicBoolean replied = new AtomicBoolean();
        master.store().replies().replyToRead(slot, () -> replied.set(true));
        return replied::get;
    }

    /** The power fails when the replicas have fsynced a write, and the master has not. The {@link Ledger} checks the outcome. */
    static void replicasAheadOfTheMastersDisk(Observer observer) {
        World world = observer.world();
        Machine master = observer.master();
        master.fsyncMs = 1000;
        master.store().serve(0, true);
        History sent = master.store().data;
        world.run(100);
        observer.expect(
                observer.replicas().stream().anyMatch(replica -> replica.volume.data.startsWith(sent))
                        && !master.volume.data.startsWith(sent),
                "a replica is ahead of the master's disk");
        List<Machine> stopped = new ArrayList<>(world.chance(50) ? observer.replicas() : List.of());
        stopped.add(master);
        stopped.forEach(Machine::cutPower);
        world.run(world.random.nextInt(3000));
        observer.heal();
    }

    /** After a power cut, the master's claim states that its AOF has every confirmed write. */
    static void masterWaitsForItsOwnFsync(Observer observer) {
        Machine master = observer.master();
        master.fsyncMs = 300;
        observer.expect(observer.writeFor(1000) > 0, "writes succeed");
        if (!master.volume.data.slot(0).startsWith(observer.world().ledger.confirmed(0))) {
            throw new AssertionError("Safety: the master's AOF lacks a confirmed write");
        }
    }

    /** A duplicate confirms writes while the original is paused. The {@link Ledger} fails if the original then counts without them. */
    static void displacedReplicaReturns(Observer observer) {
        World world = observer.world();
        Machine original = observer.replicas().getFirst();
        original.process.paused = true;
        original.lagMs = 60_000;
        Machine twin = observer.deployment().newServer();
        twin.volume = original.volume.snapshot();
        twin.volume.inodes = world.random.nextLong();
        twin.start();
        world.require("the duplicate is in sync", () -> observer.deployment().isInSync(twin));
        observer.requireSteadyWrites(500);
        twin.crash();
        original.process.resume();
        world.run(10_000);
    }
}
