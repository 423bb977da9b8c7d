package dev.vedette.controller.simulation;

import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/** One direction of a TCP connection: messages arrive in order, and wait during a network partition or the receiver's script. */
@NullUnmarked
final class Pipe {
    private final Machine from;
    private final SimulatedProcess to;
    private final ArrayDeque<Runnable> messages = new ArrayDeque<>();
    private long delayedUntilMs = -1;

    Pipe(Machine from, SimulatedProcess to) {
        this.from = from;
        this.to = to;
    }

    void send(Runnable message) {
        long nowMs = from.world.nowMs;
        if (to.machine.lagMs == 0 && delayedUntilMs < nowMs) {
            transmit(message);
        } else {
            delayedUntilMs = Math.max(delayedUntilMs, nowMs + to.machine.lagMs);
            from.world.after(delayedUntilMs - nowMs, () -> transmit(message));
        }
    }

    private void transmit(Runnable message) {
        messages.add(message);
        if (messages.size() == 1) {
            from.world.after(from.world.latencyMs(), this::deliver);
        }
    }

    private void deliver() {
        if (to.alive && (!from.reaches(to.machine) || to.store.isBusy())) {
            from.world.after(300, this::deliver);
            return;
        }
        List<Runnable> arrived = List.copyOf(messages);
        messages.clear();
        arrived.forEach(to::execute);
    }
}
