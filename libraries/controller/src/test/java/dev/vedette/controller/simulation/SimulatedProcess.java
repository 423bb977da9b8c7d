package dev.vedette.controller.simulation;

import dev.vedette.controller.Clock;
import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.sharding.ShardedMode;
import java.util.ArrayDeque;
import org.jspecify.annotations.NullUnmarked;

/** One run of a program, with its event loop. A server has a store; a sentinel has a group. */
@NullUnmarked
final class SimulatedProcess implements Clock {
    final Machine machine;
    final World world;
    final SimulatedDisk disk = new SimulatedDisk(this);
    final SimulatedTransport transport = new SimulatedTransport(this);
    final Platform platform;
    final SimulatedLog log;
    final long startedMs;
    SimulatedStore store;
    ShardedMode cluster;
    GroupMode group;
    boolean alive = true;
    boolean paused;

    private final ArrayDeque<Runnable> backlog = new ArrayDeque<>();

    SimulatedProcess(Machine machine) {
        this.machine = machine;
        world = machine.world;
        startedMs = world.nowMs;
        platform = new Platform(this, disk, world.random, (_, line) -> {
            world.log(machine + ": " + line);
            world.ledger.logged(line);
        });
        log = new SimulatedLog(this);
    }

    void execute(Runnable task) {
        if (alive && paused) {
            backlog.add(task);
        } else if (alive) {
            task.run();
        }
    }

    void resume() {
        paused = false;
        while (!paused && !backlog.isEmpty()) {
            execute(backlog.poll());
        }
    }

    @Override
    public long nowMs() {
        return world.nowMs;
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        boolean[] cancelled = {false};
        return new Runnable() {
            private final Runnable dequeue = world.after(
                    delayMs < 50 ? delayMs : Math.max(delayMs, world.timerSlackMs),
                    () -> execute(() -> {
                        if (!cancelled[0]) {
                            task.run();
                        }
                    }));

            @Override
            public void run() {
                cancelled[0] = true;
                dequeue.run();
            }
        };
    }
}
