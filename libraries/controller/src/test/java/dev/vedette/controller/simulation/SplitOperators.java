package dev.vedette.controller.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * A network partition separates the master from a replica and most voters. An operator on the master's side recovers the voters, while another
 * forgets the unreachable servers and adds replicas. Without FORCE, the {@link Ledger} must find every write. With FORCE, it must resume its checks.
 */
final class SplitOperators {
    private static final long REACTION_MS = 6000;

    private SplitOperators() {}

    static void run(Observer observer) {
        World world = observer.world();
        Deployment deployment = observer.deployment();
        List<Machine> far = new ArrayList<>(List.of(world.any(observer.replicas())));
        observer.voters().stream()
                .filter(voter -> !voter.equals(observer.master()))
                .limit(observer.voters().size() / 2 + 1)
                .forEach(far::add);
        List<Machine> near = world.machines.stream()
                .filter(machine -> !far.contains(machine))
                .toList();
        List<Machine> farMembers =
                deployment.members().stream().filter(far::contains).toList();
        List<Machine> nearMembers =
                deployment.members().stream().filter(near::contains).toList();
        Faults faults = new Faults(deployment);
        far.forEach(machine -> faults.isolate(machine, near));
        world.run(REACTION_MS);

        boolean force = world.chance(25);
        String reply = world.reply(deployment.recoverVoters(nearMembers, force));
        for (Machine machine : near) {
            if (machine.store() != null && world.chance(30)) {
                world.reply(deployment.forget(farMembers, machine));
            }
        }
        for (int i = 0; i < deployment.setup.serversPerShard() / 2; i++) {
            deployment.addReplica(0, world.any(farMembers));
        }
        world.run(REACTION_MS);
        observer.expect(reply.contains(force ? "may be missing" : "stop every server"), "the reply warns: " + reply);

        faults.heal();
        History before = world.ledger.confirmed(0);
        world.require("checked writes resume", () -> world.ledger.confirmed(0).length > before.length);
        world.run(REACTION_MS);
    }
}
