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
    final String address;
    final List<Machine> unreachable = new ArrayList<>();
    Volume volume = new Volume();
    DiskState disk = DiskState.WORKING;
    int boots;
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
        host = world.add(this);
        address = host + ":" + PORT;
    }

    boolean isUp() {
        return process != null && process.alive;
    }

    boolean isRunning() {
        return isUp() && !process.paused;
    }

    boolean reaches(Machine other) {
        return !unreachable.contains(other);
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
            world.log(host + " starts");
            process = new SimulatedProcess(this);
            program.accept(process);
        }
    }

    void crash() {
        if (isUp()) {
            world.log(host + " ends");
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
        return host;
    }
}
