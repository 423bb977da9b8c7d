package dev.vedette.controller.simulation;

import dev.vedette.topology.Copy;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/** The master's last write misses the preferred replica. That replica must be promoted, and the other must need no full sync. */
@NullUnmarked
final class LaggingSuccessor {

    private LaggingSuccessor() {}

    static void run(Observer observer) {
        World world = observer.world();
        Deployment deployment = observer.deployment();
        List<Machine> replicas = deployment.replicas(0);
        Machine master = deployment.master(0);
        Machine preferred = replicas.getFirst();
        Machine ahead = replicas.getLast();
        preferred.priority = 1;
        ahead.priority = world.chance(50) ? 0 : 100;
        world.run(600);
        master.unreachable.add(preferred);
        master.store().serve(0, true);
        world.require(
                "one replica is ahead",
                () -> ahead.store().offset() > preferred.store().offset());
        Copy before = ahead.agent().state().self().copy();
        master.crash();
        deployment.requireWrites("after the promotion of a lagging replica");
        world.require(
                "the other replica follows", () -> ahead.store().replication().isLinked());
        if (!deployment.master(0).equals(preferred)) {
            throw new AssertionError("Liveness: the preferred replica was not promoted");
        }
        if (!ahead.agent().state().self().copy().equals(before)) {
            throw new AssertionError("Liveness: the failover has cost a healthy replica a full sync");
        }
    }
}
