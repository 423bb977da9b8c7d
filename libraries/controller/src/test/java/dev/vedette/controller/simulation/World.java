package dev.vedette.controller.simulation;

import dev.vedette.controller.Transport;
import dev.vedette.topology.FeatureLevel;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/** Virtual time, chance and the network. Everything runs on the caller's thread, in an order that depends only on the seed. */
@NullUnmarked
final class World {
    private static final long REQUEST_TIMEOUT_MS = 2000;

    private static final class Event implements Comparable<Event> {
        long atMs;
        long number;
        Runnable task;

        @Override
        public int compareTo(Event other) {
            return atMs != other.atMs ? Long.compare(atMs, other.atMs) : Long.compare(number, other.number);
        }
    }

    final SplittableRandom random;
    final List<Machine> machines = new ArrayList<>();
    final Map<String, SimulatedRaft> rafts = new LinkedHashMap<>();
    /** The replication ID under which each state of the data was first reached, which a backup of that state would have. */
    final Map<History, String> replids = new HashMap<>();

    final Ledger ledger = new Ledger(this);
    final List<String> transcript = new ArrayList<>();

    /** Periodic timers fire no more often than this, as on a busy machine. */
    long timerSlackMs;

    long nowMs;
    int lossPercent;
    long requests;

    /** False for a cluster that replicates asynchronously, and so may lose writes in a failover. */
    boolean writeQuorum = true;

    boolean autoRejoin;

    /** The feature level that the voters claim to support. */
    int featureLevel = FeatureLevel.LATEST;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<String, Machine> byAddress = new HashMap<>();
    private long scheduled;
    private String violation;

    World(long seed) {
        random = new SplittableRandom(seed);
        timerSlackMs = chance(5) ? 50 : 240;
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void log(String line) {
        transcript.add(nowMs + " " + line);
    }

    /** Fails the run after the current event. An exception could be swallowed by a future of the code under test. */
    void violated(String text) {
        violation = violation == null ? text : violation;
    }

    Runnable after(long delayMs, Runnable task) {
        Event event = new Event();
        event.atMs = nowMs + delayMs;
        event.number = scheduled++;
        event.task = task;
        events.add(event);
        return () -> event.task = null;
    }

    void run(long durationMs) {
        long endMs = nowMs + durationMs;
        for (int count = 0; violation == null && !events.isEmpty() && events.peek().atMs <= endMs; count++) {
            Event event = events.poll();
            nowMs = event.atMs;
            if (event.task != null) {
                event.task.run();
            }
            if (count > 1_000_000) {
                violated("Liveness: a busy loop");
            }
        }
        if (violation != null) {
            throw new AssertionError(violation);
        }
        nowMs = endMs;
    }

    /** Runs until the condition holds. Returns false at the time limit. */
    boolean await(long limitMs, BooleanSupplier condition) {
        for (long endMs = nowMs + limitMs; !condition.getAsBoolean(); run(20)) {
            if (nowMs >= endMs) {
                return false;
            }
        }
        return true;
    }

    void require(String expectation, BooleanSupplier condition) {
        if (!await(30_000, condition)) {
            throw new AssertionError("Liveness: expected that " + expectation);
        }
    }

    /** Runs until a command has replied, and returns its reply or its error. */
    String reply(Future<?> command) {
        String text = !await(15_000, command::isComplete)
                ? "ERR timeout"
                : command.succeeded()
                        ? String.valueOf(command.result())
                        : "ERR " + command.cause().getMessage();
        log("reply: " + text.replace("\r\n", " "));
        return text;
    }

    void add(Machine machine) {
        machines.add(machine);
        byAddress.put(machine.address, machine);
    }

    Machine at(String address) {
        return byAddress.get(address);
    }

    long latencyMs() {
        return 1 + random.nextLong(chance(lossPercent) ? 600 : 4);
    }

    /** Sends a request that may be lost, delayed or repeated. */
    <T> Future<T> request(SimulatedProcess from, String address, Function<SimulatedProcess, Future<T>> handler) {
        return request(from, address, 0, handler);
    }

    /** The same for a request that the receiver may hold for this long. */
    <T> Future<T> request(
            SimulatedProcess from, String address, long holdMs, Function<SimulatedProcess, Future<T>> handler) {
        requests++;
        Promise<T> reply = Promise.promise();
        Runnable cancel = from.after(
                Math.max(REQUEST_TIMEOUT_MS, holdMs + REQUEST_TIMEOUT_MS / 4), () -> reply.tryFail("no reply in time"));
        Machine to = at(address);
        from.machine.site.requests++;
        Optional.ofNullable(to).ifPresent(receiver -> receiver.site.requests++);
        for (int copies = chance(lossPercent) ? 2 * random.nextInt(2) : 1; copies > 0 && from.alive; copies--) {
            after(latencyMs(), () -> {
                if (to == null || (!to.isUp() && from.machine.talksWith(to))) {
                    from.execute(() -> reply.tryFail(new Transport.PortClosed("Connection refused")));
                } else if (to.isUp() && from.machine.reaches(to)) {
                    SimulatedProcess receiver = to.process;
                    receiver.execute(
                            () -> handler.apply(receiver).onComplete(result -> respond(receiver, from, result, reply)));
                }
            });
        }
        return reply.future().andThen(_ -> cancel.run());
    }

    private <T> void respond(SimulatedProcess from, SimulatedProcess to, AsyncResult<T> result, Promise<T> reply) {
        if (result.cause() instanceof NullPointerException bug) {
            violated("Bug: " + bug);
        }
        if (from.alive && from.machine.reaches(to.machine)) {
            after(
                    latencyMs(),
                    () -> to.execute(() -> {
                        if (result.succeeded()) {
                            reply.tryComplete(result.result());
                        } else {
                            reply.tryFail(new Transport.Refused(result.cause().getMessage()));
                        }
                    }));
        }
    }
}
