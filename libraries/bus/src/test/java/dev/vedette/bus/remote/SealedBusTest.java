package dev.vedette.bus.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.seal.MemberSecret;
import dev.vedette.bus.seal.Seal;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.bus.BallotCast;
import dev.vedette.wire.bus.JsonCodec;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several members and an unauthorized peer share one event bus, as if each were a separate process. */
class SealedBusTest {

    private static final BallotCast BALLOT = new BallotCast("mymaster", 3, "voter", "leader");
    private static final MasterSwitched SWITCH = new MasterSwitched("mymaster", 3, "leader", "10.0.0.9", 6379);
    private static final String NODE = new NodeAddresses("10.0.0.1:6379").command();
    private static final NodeCommand COMMAND = new NodeCommand(List.of("SHUTDOWN"), "", "pass");
    private static final long TIMEOUT_MILLIS = 60_000;

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final EventBus raw = vertx.eventBus();
    private final Lines log = new Lines();

    /** The messages that an eavesdropper has captured, by address. */
    private final Map<String, List<Object>> recorded = new ConcurrentHashMap<>();

    @BeforeEach
    void record() {
        JsonCodec.registerAll(raw);
        raw.addInboundInterceptor(delivery -> {
            recorded.computeIfAbsent(delivery.message().address(), address -> new CopyOnWriteArrayList<>())
                    .add(delivery.message().body());
            delivery.next();
        });
    }

    @AfterEach
    void end() {
        await(vertx.close());
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.await(1, TimeUnit.MINUTES);
        } catch (TimeoutException late) {
            throw new AssertionError(late);
        }
    }

    private MemberBus member(@Nullable String secret) throws IOException {
        Seal seal = secret == null
                ? null
                : new Seal(
                        MemberSecret.read(Files.writeString(directory.resolve("secret"), secret.repeat(10))),
                        "10.0.0.1:5701");
        Promise<MemberBus> begun = Promise.promise();
        vertx.runOnContext(v -> begun.complete(MemberBus.begin(vertx, seal, "10.0.0.7:5701", log)));
        return await(begun.future());
    }

    private static List<Record> ballots(MemberBus member) {
        List<Record> heard = new CopyOnWriteArrayList<>();
        await(member.subscribe(BallotCast.ADDRESS, BallotCast.class, heard::add).known());
        return heard;
    }

    private Buffer sent(String address) {
        return (Buffer) recorded.getOrDefault(address, List.of()).getFirst();
    }

    @Test
    void recordsAreHeardByTheMembersAndReadByNobodyElse() throws IOException {
        MemberBus sender = member("abcd");
        MemberBus reader = member("abcd");
        List<List<Record>> all = List.of(ballots(sender), ballots(reader), ballots(reader));
        sender.publish(BallotCast.ADDRESS, BALLOT);
        Eventually.equal("what is heard", List.of(List.of(BALLOT), List.of(BALLOT), List.of(BALLOT)), () -> all);
        assertFalse(
                sent(BallotCast.ADDRESS).toString(StandardCharsets.ISO_8859_1).contains("mymaster"));
        assertEquals(List.of(), log.lines);
    }

    @Test
    void forgedAlteredRepeatedAndMovedRecordsAreRefusedWithOneLineEach() throws IOException {
        MemberBus sender = member("abcd");
        MemberBus reader = member("abcd");
        List<Record> ballots = ballots(reader);
        List<Record> switches = new ArrayList<>();
        await(reader.subscribe(MasterSwitched.ADDRESS, MasterSwitched.class, switches::add)
                .known());
        sender.publish(BallotCast.ADDRESS, BALLOT);
        Eventually.equal("what is heard", List.of(BALLOT), () -> ballots);

        Buffer genuine = sent(BallotCast.ADDRESS);
        Buffer altered = genuine.copy();
        altered.setByte(altered.length() - 20, (byte) ~altered.getByte(altered.length() - 20));
        for (int i = 0; i < 20; i++) {
            raw.publish(BallotCast.ADDRESS, genuine);
            raw.publish(BallotCast.ADDRESS, altered);
            raw.publish(MasterSwitched.ADDRESS, genuine);
            raw.publish(BallotCast.ADDRESS, BALLOT);
            raw.publish(MasterSwitched.ADDRESS, SWITCH);
            raw.publish(MasterSwitched.ADDRESS, "nonsense");
        }
        sender.publish(MasterSwitched.ADDRESS, SWITCH);
        Eventually.equal("what is heard", List.of(SWITCH), () -> switches);
        assertEquals(List.of(BALLOT), ballots);
        assertEquals(3, log.lines.size(), log.lines.toString());
    }

    @Test
    void aCommandRunsOnceEvenAtANodeThatWasRestarted() throws IOException {
        MemberBus console = member("abcd");
        MemberBus node = member("abcd");
        List<NodeCommand> run = new CopyOnWriteArrayList<>();
        MemberBus.Subscription first = node.answer(NODE, command -> {
            run.add(command);
            return Future.succeededFuture(Buffer.buffer("+OK\r\n"));
        });
        await(first.known());
        assertEquals(
                "+OK\r\n", await(console.ask(NODE, COMMAND, TIMEOUT_MILLIS)).toString());
        Buffer request = sent(NODE);
        assertFalse(request.toString(StandardCharsets.ISO_8859_1).contains("pass"));
        first.end();

        MemberBus restarted = member("abcd");
        await(restarted
                .answer(NODE, command -> {
                    run.add(command);
                    return Future.failedFuture("it is busy");
                })
                .known());
        raw.send(NODE, request);
        assertThrows(Exception.class, () -> await(raw.request(NODE, COMMAND)));
        Eventually.holds(
                "the repeated request is refused",
                () -> assertTrue(log.lines.stream().anyMatch(line -> line.contains("replayed"))));
        assertEquals(1, run.size());
        Throwable failure = assertThrows(Exception.class, () -> await(console.ask(NODE, COMMAND, TIMEOUT_MILLIS)));
        assertTrue(String.valueOf(failure.getMessage()).contains("it is busy"), failure.toString());
        assertEquals(List.of(COMMAND, COMMAND), run);
    }

    @Test
    void valuesInTheMapAreForTheMembersAndBelongToTheirKeys() throws IOException {
        MemberBus writer = member("abcd");
        MemberBus reader = member("abcd");
        String kept = writer.encodeStored("m/1/voter", "leader");
        assertFalse(kept.contains("leader"));
        assertEquals("leader", reader.kept("m/1/voter", kept, true));
        assertNull(reader.kept("m/2/voter", kept, true));
        assertNull(reader.kept("m/1/voter", "leader", true));
        assertNull(reader.kept("m/1/voter", "sealed:!", true));
        assertNull(member("efgh").kept("m/1/voter", kept, false));
        MemberBus open = member(null);
        assertNull(open.kept("m/1/voter", kept, true));
        assertEquals("leader", open.kept("m/1/voter", open.encodeStored("m/1/voter", "leader"), true));
        assertNotEquals(kept, writer.encodeStored("m/1/voter", "leader"));
    }

    @Test
    void whoHasAnotherSecretOrNoneIsToldSoOnBothSides() throws IOException {
        member("abcd");
        member("efgh");
        member(null);
        for (String told : List.of(
                "10.0.0.1:5701, which has a different secret",
                "10.0.0.7:5701, which has no secret",
                "this process was started without")) {
            Eventually.holds(
                    "the log says: " + told,
                    () -> assertTrue(log.lines.stream().anyMatch(line -> line.contains(told)), log.lines.toString()));
        }
    }
}
