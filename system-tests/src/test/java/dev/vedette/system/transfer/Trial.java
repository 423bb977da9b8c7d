package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.transfer.Interruption.Fault;
import dev.vedette.system.transfer.Interruption.Point;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Runs one {@link Interruption}, and checks the tool's exit status, closing report and printed commands against the data. */
final class Trial {
    private static final int KEYS = 100;

    /** More than one batch of writes. */
    private static final int KEYS_FOR_PROGRESS = 2500;

    /** Enough to reach every shard. */
    private static final int WRITES_PER_POINT = 8;

    private enum OldData {
        NONE,
        REPLACED,
        MERGED
    }

    private final Interruption interruption;
    private final Route route;
    private final Side source;
    private final Side target;
    private final Path directory;
    private final Random random;
    private final OldData oldData;
    private final boolean fences;
    private final Node victim;
    private final ToolRun tool;
    private final Set<Point> reached = EnumSet.noneOf(Point.class);
    private final List<String> acknowledged = new ArrayList<>();
    private volatile CompletableFuture<?> injection = CompletableFuture.completedFuture(null);

    Trial(Interruption interruption, Side source, Side target, Path directory) {
        this.interruption = interruption;
        this.source = source;
        this.target = target;
        this.directory = directory;
        route = interruption.route();
        random = new Random(interruption.seed());
        // A hosted service allows no fence, and no merge under writes.
        boolean hosted = route == Route.SCAN_IMPORT;
        OldData other = route.isClusterCommand() && !hosted ? OldData.MERGED : OldData.REPLACED;
        oldData = switch (interruption.fault()) {
            // A server that evicts would delete old keys without the tool's help.
            case EVICTION -> OldData.NONE;
            // The signal may arrive just after a success, which deletes an empty backup.
            case PROCESS_KILL -> oneOf(List.of(OldData.REPLACED, other));
            default -> oneOf(List.of(OldData.NONE, OldData.REPLACED, other));
        };
        fences = route.isLive() && !hosted && (interruption.point() == Point.FENCE || random.nextInt(4) > 0);
        Side hit = interruption.fault() == Fault.SOURCE_CRASH ? source : target;
        victim = hit.hasReplicaAsEntry() && random.nextBoolean() ? hit.entry() : oneOf(hit.masters());
        tool = new ToolRun(interruption.fault().needsProcess(), (_, line) -> onLine(line));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    String output() {
        return tool.output();
    }

    /** Returns the tool's exit status. Unless it throws, the servers are ready for the next trial. */
    int run() throws IOException {
        prepare();
        Contents original = source.contents();
        Contents old = target.contents();

        int status = tool.run(route.command(source, backup(), target), options());
        injection.join();
        assertTrue(reached.contains(interruption.point()), "the tool did not reach the point");
        assertFalse(status == 0 ? interruption.mustFail() : interruption.mustSucceed(), "exit status " + status);
        assertFalse(output().contains("\tat "), "the tool printed a stack trace");
        removeFault();

        if (status == 0) {
            checkSuccess(tool, original, old);
        } else {
            checkFailure(status, old);
            boolean intact = target.contents().equals(old);
            if (!interruption.fault().needsProcess() && random.nextInt(3) == 0) {
                checkSuccess(tool.follow(ToolRun.TRY_AGAIN), original, old);
            }
            // A second run must not invalidate the backup of the first.
            if (!intact) {
                putBack(old);
            }
        }
        assertEquals(WRITES_PER_POINT, writeToSource(), "writes that the source accepts in the end");
        original.withIncremented(acknowledged).assertHeldBy(source, "the source has changed");
        return status;
    }

    private void prepare() throws IOException {
        source.fill("new", interruption.point() == Point.PROGRESS ? KEYS_FOR_PROGRESS : KEYS, random);
        if (!route.isLive()) {
            writeBackup();
        }
        if (route.importsAllDatabases()) {
            source.write(List.of("SELECT 3", "SET third new"));
            // A lagging replica would stream the fill's FLUSHALL to the tool, which ends a merge.
            source.awaitServing();
        }
        if (oldData == OldData.NONE) {
            target.clear();
        } else {
            target.fill("old", KEYS, random);
            if (route.importsAllDatabases()) {
                target.write(List.of("SELECT 3", "SET third old", "SELECT 4", "SET fourth old"));
            }
        }
        saveTarget();
    }

    private void saveTarget() {
        Eventually.holds("the target has saved", () -> target.sendToAll("SAVE"));
    }

    private Path backup() {
        return directory.resolve("backup.rdb");
    }

    private void writeBackup() throws IOException {
        source.sendToAll("SAVE");
        Files.copy(source.masters().getFirst().file("dump.rdb"), backup(), StandardCopyOption.REPLACE_EXISTING);
    }

    private List<Object> options() {
        List<Object> options = new ArrayList<>(List.of("--backup-dir", directory));
        if (route.isClusterCommand() && oldData != OldData.NONE) {
            options.add(oldData == OldData.MERGED ? "--merge" : "--replace");
        }
        if (route.isLive()) {
            options.addAll(List.of("--spool-dir", directory));
        }
        if (interruption.point() == Point.IN_SYNC) {
            options.add("--follow");
        }
        if (fences) {
            options.add("--fence");
        }
        if (interruption.fault() == Fault.TARGET_DOWN) {
            options.add("--timeout=10");
        }
        return options;
    }

    private synchronized void onLine(String line) throws IOException {
        for (Point point : Point.values()) {
            if (line.startsWith(point.lineStart) && reached.add(point)) {
                if (point == interruption.point() && point == Point.IN_FLIGHT) {
                    injectWhileAWriteIsHeld();
                } else if (point == interruption.point()) {
                    injectFault();
                }
                // Without a fence, the clients must stop before the copy ends. A process does not wait for them.
                if (fences
                        || (route.isLive()
                                && !interruption.fault().needsProcess()
                                && point.compareTo(Point.FENCE) < 0)) {
                    writeToSource();
                }
            }
        }
        ToolRun.FINISH.printed(tool, line);
    }

    /** Returns the number of acknowledged writes. */
    private int writeToSource() throws IOException {
        int before = acknowledged.size();
        for (int i = 0; i < WRITES_PER_POINT; i++) {
            String key = "written:" + (before + i) + ":" + before;
            if (source.write(List.of("INCR " + key)) > 0) {
                acknowledged.add(key);
            }
        }
        return acknowledged.size() - before;
    }

    private void injectWhileAWriteIsHeld() {
        Node paused = target.masters().getLast();
        TestClient.text(paused.port(), "CLIENT", "PAUSE", Long.toString(Eventually.LIMIT.toMillis()), "WRITE");
        injection = CompletableFuture.runAsync(
                () -> {
                    Eventually.match(
                            "a write is held",
                            () -> paused.info("clients", "blocked_clients"),
                            count -> !count.equals("0"));
                    try {
                        injectFault();
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                    if (paused.isAlive()) {
                        TestClient.text(paused.port(), "CLIENT", "UNPAUSE");
                    }
                },
                Thread.ofPlatform()::start);
    }

    private synchronized void injectFault() throws IOException {
        switch (interruption.fault()) {
            case SIGNAL, PROCESS_SIGNAL -> tool.signal(oneOf(List.of("INT", "TERM", "HUP")));
            case PROCESS_KILL -> tool.signal("KILL");
            case LOST_CONNECTIONS -> {
                for (Side side : List.of(source.hasReplicaAsEntry() ? Side.of(source.entry()) : source, target)) {
                    side.sendToAll("CLIENT", "KILL", "TYPE", "normal");
                    side.sendToAll("CLIENT", "KILL", "TYPE", "replica");
                }
            }
            case SOURCE_CRASH -> {
                if (route.isLive()) {
                    crashAndRestart(source);
                } else {
                    byte[] whole = Files.readAllBytes(backup());
                    Files.write(backup(), Arrays.copyOf(whole, random.nextInt(whole.length)));
                }
            }
            case TARGET_CRASH -> crashAndRestart(target);
            case TARGET_DOWN -> {
                victim.signal("TERM");
                victim.awaitExit();
            }
            case FULL_MEMORY -> limitMemory("1", "noeviction");
            case EVICTION -> limitMemory("1", "allkeys-random");
            case FAILING_SAVES -> {
                Files.delete(victim.file("dump.rdb"));
                Files.createDirectory(victim.file("dump.rdb"));
            }
        }
    }

    private void crashAndRestart(Side side) throws IOException {
        victim.signal("KILL");
        victim.start();
        side.awaitServing();
    }

    private void limitMemory(String bytes, String policy) {
        TestClient.text(victim.port(), "CONFIG", "SET", "maxmemory-policy", policy, "maxmemory", bytes);
    }

    private void removeFault() throws IOException {
        switch (interruption.fault()) {
            case SIGNAL, PROCESS_SIGNAL, PROCESS_KILL, LOST_CONNECTIONS, TARGET_CRASH -> {}
            case SOURCE_CRASH -> {
                if (!route.isLive()) {
                    writeBackup();
                }
            }
            case TARGET_DOWN -> {
                victim.start();
                target.awaitServing();
            }
            case FULL_MEMORY, EVICTION -> limitMemory("0", "noeviction");
            case FAILING_SAVES -> {
                Files.delete(victim.file("dump.rdb"));
                saveTarget();
            }
        }
    }

    private void checkSuccess(ToolRun run, Contents original, Contents old) throws IOException {
        Contents expected = original.withIncremented(acknowledged);
        if (route.isClusterCommand()) {
            expected = (oldData == OldData.MERGED ? old : old.libraries()).with(expected);
        }
        expected.assertHeldBy(target, "exit status 0, but the data differs");
        target.assertNoImportMode();
        if (fences) {
            assertEquals(0, writeToSource(), "writes that the fenced source accepts");
            run.follow(ToolRun.UNFENCE);
        }
    }

    private void checkFailure(int status, Contents old) throws IOException {
        if (interruption.fault() == Fault.PROCESS_KILL) {
            tool.followIfPrinted(ToolRun.END_IMPORT_MODE);
            tool.followIfPrinted(ToolRun.UNFENCE);
        } else {
            assertTrue(tool.printed("Source: ") && tool.printed("Target: "), "no closing report");
            assertTrue(tool.advice(ToolRun.TRY_AGAIN).isPresent(), "no command to try again");
        }
        target.assertNoImportMode();
        if (status == ToolRun.REFUSED || tool.printed("Target: unchanged.")) {
            old.assertHeldBy(target, "the target is reported as unchanged");
        }
    }

    private void putBack(Contents old) throws IOException {
        tool.follow(ToolRun.PUT_BACK);
        old.assertHeldBy(target, "the printed command did not bring the old data back");
    }
}
