package dev.vedette.system.recovery;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.nodes.NodeGroup;
import dev.vedette.system.types.Sample;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Writes numbered transactions that change a key of every type, each exactly once, and records when each may have run. */
final class StepWriter implements AutoCloseable {
    static final String COUNTER = "steps";

    private static final List<String> CORE = List.of(
            "INCR " + COUNTER,
            "APPEND text #",
            "RPUSH list #",
            "SADD set #",
            "ZADD sorted # m#",
            "HSET hash f# #",
            "HPEXPIREAT hash 4000000000000 FIELDS 1 f#",
            "XADD stream #-1 f v",
            "PFADD sketch #",
            "SETBIT bits # 1",
            "GEOADD places 1.# 2 p#",
            "SET expiring # PXAT 4000000000#",
            "SELECT 3",
            "LPUSH other #",
            "SELECT 0");

    /** The first attempt, and the moment at which the step was known to be committed. */
    private record Step(long sentMillis, long confirmedMillis) {}

    private final NodeGroup group;
    private final List<Step> steps = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.ofPlatform().unstarted(this::run);
    private volatile boolean stopping;

    StepWriter(NodeGroup group) {
        this.group = group;
        thread.start();
    }

    /** Returns the commands of the step with this number, from 1. */
    static List<byte[][]> transaction(int number) {
        Stream<String[]> core = CORE.stream()
                .map(command -> command.replace("4000000000#", "" + (4_000_000_000_000L + number))
                        .replace("#", "" + number)
                        .split(" "));
        Stream<String[]> others = Stream.of(Sample.values()).map(sample -> sample.write(sample.category(), number + 1));
        return Stream.of(Stream.<String[]>of(new String[] {"MULTI"}), core, others, Stream.<String[]>of(new String[] {
                    "EXEC"
                }))
                .flatMap(commands -> commands)
                .map(words -> ByteText.bytes(List.of(words)))
                .toList();
    }

    private void run() {
        long sentMillis = System.currentTimeMillis();
        for (int attempt = 0; !stopping; attempt++) {
            try (TestClient client = new TestClient(new Socket(group.host(1 + attempt % 3), group.masterPort))) {
                client.call("AUTH", NodeGroup.FIRST_PASSWORD);
                while (!stopping) {
                    Reply counter = client.call("GET", COUNTER);
                    if (counter.isError()) {
                        throw new IOException(counter.text());
                    } else if (Integer.parseInt(Objects.requireNonNullElse(counter.text(), "0")) > steps.size()) {
                        steps.add(new Step(sentMillis, System.currentTimeMillis()));
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(30));
                        sentMillis = System.currentTimeMillis();
                    }
                    client.pipeline(transaction(steps.size() + 1));
                }
            } catch (IOException lost) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        }
    }

    void awaitProgress() {
        int wanted = steps.size() + 20;
        Eventually.match("further steps", steps::size, done -> done >= wanted);
    }

    /** Asserts that this number of steps can have run by the end of the second. */
    void assertPossible(int count, long second) {
        long endMillis = 1000 * (second + 1);
        long confirmed =
                steps.stream().filter(step -> step.confirmedMillis < endMillis).count();
        long sent = steps.stream().filter(step -> step.sentMillis < endMillis).count();
        assertTrue(
                confirmed <= count && count <= sent,
                count + " steps are restored, but " + confirmed + " were confirmed and " + sent + " sent");
    }

    void stop() {
        stopping = true;
    }

    @Override
    public void close() {
        stop();
    }
}
