package dev.vedette.controller.simulation;

import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.NodeReport;
import java.util.Objects;

/** Stands for Sentinel's verdict that the master is down. It needs no other sentinel's agreement. */
final class FailoverTrigger {
    private final World world;
    private long upMs;

    FailoverTrigger(World world) {
        this.world = world;
        upMs = world.nowMs;
    }

    void check(GroupMode group) {
        PromotionRules rules = group.rules(Objects.requireNonNull(group.map()));
        NodeReport master = rules.master();
        upMs = master == null ? upMs : world.nowMs;
        boolean down = master == null
                ? world.nowMs - upMs > Setup.DOWN_AFTER_MS / 2
                : rules.fault(master, group.controller.ageMs(rules.shard()), Setup.DOWN_AFTER_MS) != null;
        String address = rules.map().masterOf(rules.shard()).endpoint().toString();
        down |= group.hosts.masterFault(group.controller.nodes.link(address)) != null;
        if (down && group.controller.hasMajority() && !rules.candidates().isEmpty()) {
            group.promote(
                    rules.candidates().getFirst().endpoint().toString(),
                    rules.shard().epoch() + 1,
                    true);
        }
    }
}
