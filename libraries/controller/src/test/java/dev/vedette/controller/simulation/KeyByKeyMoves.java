package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.SlotSteps;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.WriteQuorum;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;

/**
 * Moves a slot back and forth as {@code redis-cli --cluster reshard} does, through the production {@link SlotSteps}. Meanwhile nodes fail,
 * and another operator turns the write quorum on. Invariant: wherever a move stops, every node leads a client to every key.
 *
 * <p>Each part of a {@link History} is one key of that slot. Asynchronous replication may lose a recent write, so MIGRATE waits for all copies.
 */
@NullUnmarked
final class KeyByKeyMoves {
    private static final int SLOT = 0;
    private static final int KEYS = 3;
    private static final int MOVES = 4;
    private static final long TIMEOUT_MS = 10_000;
    private static final History VALUE = History.EMPTY.next();

    private final World world;
    private final Deployment deployment;
    private final Faults faults;

    /** By shard, the newest data that all of its servers have had. */
    private final Map<String, History> replicated = new HashMap<>();

    private int faultPercent;
    private Machine source;
    private Machine target;
    private long deadlineMs;
    private Runnable cancelHealing = () -> {};

    private KeyByKeyMoves(Deployment deployment) {
        this.deployment = deployment;
        world = deployment.world;
        faults = new Faults(deployment);
    }

    static void run(Deployment deployment) {
        deployment.create();
        deployment.requireAllInSync();
        new KeyByKeyMoves(deployment).moveRepeatedly();
    }

    private void moveRepeatedly() {
        settle();
        if (!IntStream.range(0, KEYS).allMatch(key -> write(deployment.master(SLOT), key, VALUE))) {
            throw new AssertionError("Liveness: a new cluster accepts no writes");
        }
        for (int left = MOVES; left >= 0; left--) {
            faultPercent = left == 0 ? 0 : world.random.nextInt(10, 50);
            if (!move() && left == 0) {
                throw new AssertionError("Liveness: a slot cannot be moved without faults");
            }
            disturb();
            settle();
            if (replicated.keySet().stream().anyMatch(this::hasLostData)) {
                world.log("a replica that a full sync had emptied was promoted, which only a write quorum prevents");
                return;
            }
            deployment.servers.forEach(this::requireAllKeys);
        }
    }

    /** Starts or continues a move, and stops at the first error. Returns true if there was none. */
    private boolean move() {
        Shard from = world.ledger.owner(SLOT);
        Shard to = world.ledger.map.shards().values().stream()
                .filter(shard -> !shard.equals(from))
                .findAny()
                .orElseThrow();
        source = masterOf(world.ledger.map, from.id());
        target = masterOf(world.ledger.map, to.id());
        SlotMark importing = new SlotMark(SLOT, to.id(), true, from.id());
        SlotMark migrating = new SlotMark(SLOT, from.id(), false, to.id());
        if (world.chance(faultPercent)) {
            setWriteQuorum(WriteQuorum.MAJORITY); // races with the first mark
            world.run(world.random.nextInt(4));
        }
        return mark(target, importing)
                && mark(source, migrating)
                && IntStream.range(0, KEYS).allMatch(this::migrate)
                && assign(target, to)
                && assign(source, to);
    }

    private boolean mark(Machine server, SlotMark mark) {
        Consumer<String> check = okOnlyIf(() -> world.ledger.map.marks().contains(mark));
        return setSlot(
                server,
                mark.importing() ? "IMPORTING" : "MIGRATING",
                (steps, done) -> steps.mark(mark, check.andThen(done)));
    }

    private boolean assign(Machine server, Shard to) {
        Consumer<String> check = okOnlyIf(() -> world.ledger.owner(SLOT).id().equals(to.id()));
        return setSlot(
                server,
                "NODE",
                (steps, done) -> steps.assign(SLOT, to.id(), () -> world.nowMs < deadlineMs, check.andThen(done)));
    }

    private Consumer<String> okOnlyIf(BooleanSupplier committed) {
        return error -> {
            if (error == null && !committed.getAsBoolean()) {
                world.violated("Safety: SETSLOT has replied OK before its commit");
            }
        };
    }

    private boolean setSlot(Machine server, String action, BiConsumer<SlotSteps, Consumer<String>> step) {
        disturb();
        if (server.store().servedShard() == null) {
            return false;
        }
        world.log("operator on " + server + ": SETSLOT " + action);
        SlotSteps steps = new SlotSteps(server.agent(), _ -> server.store().data.keys() > 0);
        deadlineMs = world.nowMs + TIMEOUT_MS;
        Future<?> reply = server.agent().outcome(done -> step.accept(steps, done));
        world.run(world.random.nextInt(10));
        disturb();
        return world.await(TIMEOUT_MS, reply::isComplete)
                && world.reply(reply.map("OK")).equals("OK");
    }

    private boolean migrate(int key) {
        disturb();
        world.log("operator on " + source + ": MIGRATE " + key);
        return source.store().servedShard() != null
                && (!has(source, key) || (write(target, key, VALUE) && write(source, key, History.EMPTY)));
    }

    /** Returns true once all servers of the master's shard have the change in memory and on disk. */
    private boolean write(Machine master, int key, History value) {
        Shard shard = master.store().servedShard();
        if (shard == null) {
            return false;
        }
        History written = master.store().data.with(key, value);
        master.store().append(written, () -> {});
        List<Machine> copies = deployment.servers.stream()
                .filter(server -> server.agent().state().shard().id().equals(shard.id()))
                .toList();
        boolean stored = world.await(
                TIMEOUT_MS,
                () -> copies.stream()
                        .allMatch(copy -> copy.store().data.startsWith(written)
                                && copy.volume.data != null
                                && copy.volume.data.startsWith(written)));
        if (stored) {
            replicated.put(shard.id(), written);
        }
        return stored;
    }

    private boolean hasLostData(String shardId) {
        return !masterOf(world.ledger.map, shardId).store().data.startsWith(replicated.get(shardId));
    }

    private void disturb() {
        if (!world.chance(faultPercent)) {
            return;
        }
        Machine victim = world.any(List.of(source, target, world.any(deployment.servers)));
        int kind = world.random.nextInt(10);
        world.log("fault " + kind + " with " + victim);
        switch (kind) {
            case 0 -> victim.crash();
            case 1 -> List.of(source, target).forEach(Machine::crash);
            case 2 -> victim.process.paused = true;
            case 3, 4 -> faults.isolate(victim, world.machines);
            case 5, 6 -> world.lossPercent = world.random.nextInt(20);
            default -> setWriteQuorum(WriteQuorum.MAJORITY);
        }
        cancelHealing.run();
        cancelHealing = world.after(world.random.nextInt(5000), faults::heal);
    }

    private Future<String> setWriteQuorum(WriteQuorum quorum) {
        return deployment.send(
                deployment.servers,
                "write-quorum " + quorum,
                at -> at.store
                        .agent
                        .outcome(done -> at.store.agent.submit(new MapChange.SetWriteQuorum(quorum), done))
                        .map("OK"));
    }

    /** Waits for the end of the faults, and turns the write quorum off, because the crashes may have left it no copy. */
    private void settle() {
        world.require("all requests end", () -> deployment.servers.stream().allMatch(this::isIdle));
        world.reply(setWriteQuorum(WriteQuorum.OFF));
        world.run(Setup.DOWN_AFTER_MS);
        world.require("all nodes agree", () -> deployment.servers.stream().allMatch(this::isSettled));
    }

    private boolean isIdle(Machine server) {
        return server.isRunning()
                && server.unreachable.isEmpty()
                && world.lossPercent == 0
                && server.agent().map().version() == world.ledger.map.version()
                && !server.agent().isPending(MapChange.class);
    }

    private boolean isSettled(Machine server) {
        return isIdle(server)
                && (server.store().servedShard() != null
                        || server.store().replication().isLinked());
    }

    /** Follows MOVED and ASK, each by the map of the node that sends it. */
    private void requireAllKeys(Machine first) {
        ClusterMap map = first.agent().map();
        Machine owner = masterOf(map, map.slotOwners()[SLOT].id());
        SlotMark migrating = markOf(owner);
        Machine asked = migrating == null ? null : masterOf(owner.agent().map(), migrating.peerShardId());
        for (int key = 0; key < KEYS; key++) {
            if (!has(owner, key) && (asked == null || markOf(asked) == null || !has(asked, key))) {
                throw new AssertionError("Safety: a client of " + first + " cannot reach key " + key);
            }
        }
    }

    private static SlotMark markOf(Machine server) {
        return server.agent().map().marks().stream()
                .filter(mark ->
                        mark.shardId().equals(server.agent().state().shard().id()))
                .findAny()
                .orElse(null);
    }

    private static boolean has(Machine server, int key) {
        return server.store().data.slot(key).equals(VALUE);
    }

    private Machine masterOf(ClusterMap map, String shardId) {
        return world.at(map.masterOf(map.shards().get(shardId)).endpoint().toString());
    }
}
