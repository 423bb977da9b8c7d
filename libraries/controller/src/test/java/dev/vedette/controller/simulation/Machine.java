package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.topology.ClusterMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/** A host with a disk, which runs one server or one sentinel. */
@NullUnmarked
final class Machine {
    static final int PORT = 6379;

    enum DiskState {
        WORKING,
        HUNG,
        FULL,
        /** The process dies in the middle of its next write. */
        TEARING
    }

    final World world;
    final String host;
    final int port;
    final String address;
    /** The machine whose network this one shares: itself, or for a server of a sharded node, that node. */
    final Machine site;

    final List<Machine> unreachable = new ArrayList<>();
    Volume volume = new Volume();
    DiskState disk = DiskState.WORKING;
    int boots;
    /** The requests that this site has sent or received. */
    long requests;

    int priority = 100;
    String zone = "";
    String groupId = "";
    SimulatedProcess process;

    /** The shard in the server's last map. */
    String shardId;
    /** True from a move to another shard until the server leads or replicates it. Its data is no copy of that shard. */
    boolean moved;

    /** The extra duration of each fsync. */
    long fsyncMs;

    /** The extra delay of the replication traffic to this machine. */
    long lagMs;

    private final Consumer<SimulatedProcess> program;

    Machine(World world, Consumer<SimulatedProcess> program) {
        this.world = world;
        this.program = program;
        host = "h" + (world.machines.size() + 1);
        port = PORT;
        address = host + ":" + port;
        site = this;
        world.add(this);
    }

    /** Creates a further process on another machine's host. */
    Machine(Machine site, int port, Consumer<SimulatedProcess> program) {
        this.site = site;
        this.port = port;
        this.program = program;
        world = site.world;
        host = site.host;
        address = host + ":" + port;
        world.add(this);
    }

    boolean isUp() {
        return process != null && process.alive;
    }

    boolean isRunning() {
        return isUp() && !process.paused;
    }

    boolean reaches(Machine other) {
        return !site.unreachable.contains(other.site);
    }

    boolean talksWith(Machine other) {
        return reaches(other) && other.reaches(this);
    }

    SimulatedStore store() {
        return process.store;
    }

    ControlAgent agent() {
        return process.store.agent;
    }

    /** Returns true if the machine's voter or its last server has had a map of this generation. */
    boolean knows(long generation) {
        ClusterMap map = process == null || store() == null ? null : agent().map();
        return map != null && map.generation() == generation
                || volume.raft != null && volume.raft.founding.map().generation() == generation;
    }

    void start() {
        if (!isUp()) {
            world.log(this + " starts");
            process = new SimulatedProcess(this);
            program.accept(process);
        }
    }

    void crash() {
        if (isUp()) {
            world.log(this + " ends");
            process.alive = false;
            if (store() != null) {
                store().replication().closeAll();
            }
        }
    }

    void stop() {
        if (isRunning() && store() != null) {
            store().shutDown();
        }
        crash();
    }

    void cutPower() {
        crash();
        boots++;
        volume.verified = world.chance(50);
    }

    @Override
    public String toString() {
        return port == PORT ? host : address;
    }
}
