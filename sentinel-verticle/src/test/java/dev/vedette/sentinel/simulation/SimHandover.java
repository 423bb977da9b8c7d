package dev.vedette.sentinel.simulation;

import dev.vedette.controller.Handover;

/** Runs the server's {@link Handover} for one FAILOVER. As a Redis master, it skips the probe and retries the switch forever. */
final class SimHandover implements Handover.Clients, Handover.Successor {

    private static final long PROBE_MS = 200;
    private static final long PSYNC_MS = 20;

    final Handover machine;
    boolean writesPaused;
    private final SimNode node;
    private final SimNode target;

    SimHandover(SimNode node, SimNode target) {
        this.node = node;
        this.target = target;
        machine = new Handover(() -> node.world.now(), this::after, this, this);
    }

    void begin(long timeoutMs) {
        machine.begin(
                new Handover.Limits(PROBE_MS, timeoutMs, node.vedette ? Handover.SWITCH_MS : Long.MAX_VALUE, false));
    }

    boolean isRunning() {
        return machine.state() != Handover.State.IDLE;
    }

    private void after(long ms, Runnable task) {
        node.world.in(ms, () -> node.receive(task));
    }

    @Override
    public boolean pausePops() {
        return false;
    }

    @Override
    public void pauseWrites() {
        writesPaused = true;
    }

    @Override
    public void resume() {
        writesPaused = false;
    }

    private boolean isConnected() {
        return target.up && !target.paused && node.world.reachBothWays(node.host, target.host);
    }

    @Override
    public boolean isReachable() {
        return !node.vedette || (isConnected() && !node.wrongPassword);
    }

    @Override
    public boolean isCurrent() {
        return isConnected() && target.linkUp && node.address.equals(target.master) && target.hasWritesOf(node);
    }

    @Override
    public void entered(Handover.State state) {
        if (state == Handover.State.SWITCHING) {
            node.follow(target.address);
            after(PSYNC_MS, this::sendPsync);
        }
    }

    private void sendPsync() {
        if (!isRunning()) {
            return;
        }
        if (!isConnected() || node.wrongPassword) {
            after(PSYNC_MS, this::sendPsync);
        } else if (target.master == null || target.replid != node.replid) {
            machine.abort("Failover target rejected psync request");
        } else {
            if (node.address.equals(target.master) && !target.hasWritesOf(node)) {
                throw new AssertionError("the handover of " + node.name() + " lost writes");
            }
            node.swapWith(target);
            machine.end();
        }
    }

    @Override
    public void aborted(String reason) {
        node.world.say(node.name(), "aborts FAILOVER: " + reason);
        boolean wasReplica = node.master != null;
        node.follow(null);
        for (SimSentinel sentinel : node.world.sentinels) {
            // The selected replica becomes a master by the abort, and not by the SLAVEOF NO ONE that it has refused.
            if (wasReplica && sentinel.redisRules.isPromoting(node)) {
                node.world.writes.promoted(node, sentinel.redisRules.keptByPromotionOf(node));
            }
        }
    }
}
