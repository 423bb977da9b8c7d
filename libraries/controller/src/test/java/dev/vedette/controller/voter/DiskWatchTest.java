package dev.vedette.controller.voter;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.controller.Clock;
import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.file.Disk;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs the watches of three voters for 30 s of virtual time. */
class DiskWatchTest {

    private static final long FAST = 100;
    private static final long SLOW = 8000;
    private static final long HUNG = 100_000;
    private static final List<Voter> VOTERS = List.of(new Voter("a", "a"), new Voter("b", "b"), new Voter("c", "c"));

    private final Map<Object, BiFunction<Object, String, Object>> handlers = new HashMap<>();
    private final Map<Long, List<Consumer<@Nullable String>>> writesByEndMs = new HashMap<>();
    private final List<String> events = new ArrayList<>();
    private long nowMs;

    @Test
    void aHungVoterIsSuspendedSoonIfTheOthersAreFast() {
        assertEquals(List.of("a suspended at 3 s"), run(HUNG, FAST, FAST));
    }

    @Test
    void aSlowVoterIsSuspendedOnlyUntilItsSpeedIsKnown() {
        assertEquals(List.of("a suspended at 3 s", "a resumed at 8 s"), run(SLOW, FAST, FAST));
    }

    @Test
    void noVoterIsSuspendedIfAllAreSlow() {
        assertEquals(List.of(), run(SLOW, SLOW, SLOW));
    }

    @Test
    void aHungVoterIsSuspendedLaterIfTheMajorityNeedsASlowOne() {
        assertEquals(List.of("a suspended at 20 s"), run(HUNG, SLOW, FAST));
    }

    private List<String> run(long... probeMs) {
        List<DiskWatch> watches = VOTERS.stream()
                .map(voter -> watch(voter, probeMs[VOTERS.indexOf(voter)]))
                .toList();
        for (; nowMs < 30_000; nowMs += 100) {
            writesByEndMs.getOrDefault(nowMs, List.of()).forEach(done -> done.accept(null));
            watches.forEach(watch -> watch.check(false));
        }
        return events;
    }

    @SuppressWarnings("unchecked")
    private DiskWatch watch(Voter self, long probeMs) {
        Clock clock = fake(Clock.class, (_, _, _) -> 1000 + nowMs);
        Disk disk = fake(
                Disk.class,
                (_, _, arguments) -> writesByEndMs
                        .computeIfAbsent(nowMs + probeMs, _ -> new ArrayList<>())
                        .add((Consumer<@Nullable String>) arguments[1]));
        Transport transport = fake(
                Transport.class,
                (_, method, arguments) -> method.getName().equals("serve")
                        ? handlers.computeIfAbsent(
                                self.address(), _ -> (BiFunction<Object, String, Object>) arguments[1])
                        : requireNonNull(handlers.get(arguments[0])).apply(arguments[2], ""));
        Log log = fake(Log.class, (_, method, arguments) -> switch (method.getName()) {
            case "status" -> new VoterStatus(VoterStatus.Role.FOLLOWER, null, 1, VOTERS, Map.of(), null);
            case "identity" -> new Identity(self, "cluster", 0, false, 0);
            case "directory" -> Path.of("raft");
            case "suspend" ->
                events.add(
                        self.id() + (arguments[0] == null ? " resumed" : " suspended") + " at " + nowMs / 1000 + " s");
            default -> throw new UnsupportedOperationException(method.getName());
        });
        return new DiskWatch(new Platform(clock, disk, new Random(0), (_, _) -> {}), log, transport, "disk");
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
