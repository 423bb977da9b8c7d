package dev.vedette.store.state.extension;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.Database;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.KeyView;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtensionStatesTest {

    private final MemoryServer server = new MemoryServer();
    private final ProbeExtension probe = new ProbeExtension(server);
    private final MemoryClient client = server.client();
    private final Dataset dataset = server.store.dataset;

    @AfterEach
    void release() {
        server.release();
    }

    private @Nullable Reply send(String line) {
        return client.command(line.split(" "));
    }

    private static byte[][] words(String line) {
        return ByteText.bytes(List.of(line.split(" ")));
    }

    private static byte[] bytes(String text) {
        return ByteText.bytes(text);
    }

    private String info(String section) {
        return ByteText.of(
                assertInstanceOf(Reply.Bulk.class, send("INFO " + section)).bytes());
    }

    private boolean isReady() {
        boolean ready = server.store.dispatcher.checks().notReadyReason() == null;
        assertEquals(ready, info("persistence").contains("loading_indexes:0"));
        return ready;
    }

    @Test
    void onlyTheBuildAfterALoadMakesTheServerUnreadyAndOnlyUntilTheTimeout() {
        send("CONFIG SET search-ready-timeout 5000");
        send("PROBE.WATCH a:");
        probe.building = true;
        send("SWAPDB 0 1");
        assertTrue(isReady());

        dataset.extensions.loaded(probe.definitions());
        assertFalse(isReady());
        probe.building = false;
        server.advance(200);
        probe.building = true;
        assertTrue(isReady(), "a later build");

        dataset.extensions.loaded(probe.definitions());
        server.advance(4900);
        assertFalse(isReady());
        server.advance(200);
        assertTrue(isReady());
    }

    @Test
    void aLoadCreatesTheStateOnlyForItsDefinitions() {
        dataset.persistence.definitions.loaded(List.<byte[][]>of(words("UNKNOWN.CREATE x")));
        assertFalse(probe.isCreated());

        dataset.persistence.definitions.loaded(List.of(words("UNKNOWN.CREATE x"), words("PROBE.WATCH a:")));
        assertArrayEquals(
                words("PROBE.WATCH a:"),
                dataset.persistence.definitions.current().getFirst());

        dataset.persistence.definitions.loaded(List.<byte[][]>of(words("PROBE.WATCH invalid definition")));
        dataset.persistence.definitions.loaded(List.of());
        assertEquals(3, probe.resets);
        assertFalse(dataset.extensions.isWatching());
    }

    @ParameterizedTest
    @CsvSource({
        "0, FLUSHALL, 1, 0",
        "0, FLUSHDB, 1, 0",
        "1, FLUSHDB, 0, 1",
        "0, SWAPDB 1 0, 1, 1",
        "0, SWAPDB 0 1, 1, 1",
        "0, SWAPDB 1 2, 0, 1"
    })
    void replacingDatabaseZeroResetsTheStateAndInvalidatesViews(int database, String line, int resets, int kept) {
        send("PROBE.WATCH a:");
        KeyView view = probe.host().openView();
        send("SELECT " + database);
        send(line);
        assertEquals(resets, probe.resets);
        assertEquals(resets == 0, view.isValid());
        assertEquals(kept, probe.definitions().size());
    }

    @Test
    void aTransactionSeesItsOwnChanges() {
        send("PROBE.WATCH a:");
        probe.handler = call -> {
            probe.host().reportChanges();
            KeyContent content = Objects.requireNonNull(probe.host().read(bytes("a:1")));
            call.out().bulk(probe.reported + ByteText.of(Objects.requireNonNull(content.field(bytes("f"), 0))));
        };
        send("MULTI");
        send("HSET a:1 f v");
        send("SET a:2 string");
        send("HSET other f v");
        send("PROBE.READ");
        assertTrue(String.valueOf(send("EXEC")).contains("[a:1]v"));
    }

    @Test
    void changesAreReportedLaterOrWithinALongPipeline() {
        send("PROBE.WATCH a:");
        for (int i = 0; i < 100; i++) {
            send("HSET a:" + i + " f v");
        }
        assertEquals(64, probe.reported.size());
        server.advance(1);
        assertEquals(100, probe.reported.size());
    }

    @Test
    void hiddenSlotsAreScannedAndTheirRemovalIsReported() {
        MemoryServer node = new MemoryServer("cluster-enabled yes");
        ProbeExtension onNode = new ProbeExtension(node);
        node.store.dataset.extensions.loaded(List.<byte[][]>of(words("PROBE.WATCH a")));
        Database database = node.store.dataset.keyspace.database(0);
        HashValue hash = new HashValue();
        hash.set(bytes("f"), 0, 1, bytes("v"), 0, 1, 128);
        database.put(bytes("a"), 0, 1, hash, -1);
        database.keyspace().writeBack();
        BitSet slots = new BitSet();
        slots.set(HashSlot.of(bytes("a")));
        database.setHiddenSlots(slots);

        List<String> scanned = new ArrayList<>();
        assertEquals(0, onNode.host().scanKeys(0, 10, key -> scanned.add(ByteText.of(key))));
        assertEquals(List.of("a"), scanned);
        onNode.host().reportChanges();
        database.removeSlotKeys(slots.nextSetBit(0), 10, _ -> {});
        onNode.host().reportChanges();
        assertEquals(List.of("a", "a"), onNode.reported);
        node.release();
    }

    @Test
    void viewsBecomeInvalidInsteadOfFillingTheMemory() {
        send("PROBE.WATCH a:");
        for (int i = 0; i < 30; i++) {
            client.command("HSET", "a:" + i, "f", "v".repeat(100_000));
        }
        server.store.memory.headroom.setBounds(new MemoryBounds(1 << 20, 1 << 20));
        KeyView view = probe.host().openView();
        send("DEL a:0");
        assertNotNull(view.read(bytes("a:0")));
        for (int i = 1; i < 30; i++) {
            send("DEL a:" + i);
        }
        assertFalse(view.isValid());
        assertEquals(0, dataset.extensions.viewBytes());
    }

    @Test
    void onlyClientsWritesToWatchedKeysWaitForABacklog() {
        send("PROBE.WATCH a:");
        probe.backedUp = true;
        assertNotNull(send("HSET other f v"));
        assertNotNull(send("HGET a:1 f"));
        MemoryClient master = server.client();
        master.session().becomeMaster();
        master.command("HSET", "a:0", "f", "v");
        assertNotNull(probe.host().read(bytes("a:0")));

        MemoryClient transaction = server.client();
        transaction.command("MULTI");
        assertNotNull(transaction.command("HSET", "a:2", "f", "v"));
        assertNull(transaction.command("EXEC"));
        MemoryClient script = server.client();
        script.command("EVAL", "return 1", "1", "a:3");
        assertTrue(script.session().isPostponed());
        script.close();
        assertNull(send("HSET a:1 f v"));
        assertNull(probe.host().read(bytes("a:1")));

        probe.backedUp = false;
        probe.host().resumeWriters();
        server.advance(1);
        assertEquals(new Reply.Int(1), client.next());
        assertEquals(Reply.Array.of(new Reply.Int(1)), transaction.next());
    }

    @Test
    void evictionCountsTheStateOfEvictedKeys() {
        send("PROBE.WATCH a:");
        for (int i = 0; i < 1000; i++) {
            client.command("HSET", "a:" + i, "f", "v".repeat(1000));
        }
        server.advance(1);
        probe.reported.clear();
        long before = server.store.memory.usage.usedBytes();
        probe.bytes = 4_000_000;
        assertEquals(before + probe.bytes, server.store.memory.usage.usedBytes());
        assertTrue(info("memory").contains("mem_search_indexes:4000000"));

        // Each key accounts for about 5,000 bytes, of which a fifth is in the keyspace.
        probe.onChange = _ -> probe.bytes -= 4000;
        send("CONFIG SET maxmemory-policy allkeys-random maxmemory " + (before + probe.bytes - 1_000_000));
        for (int i = 0; i < 50; i++) {
            send("PING");
            server.advance(1);
        }
        long evicted = 1000 - probe.host().keyCount();
        assertTrue(evicted >= 150 && evicted <= 250, "evicted " + evicted);
        assertEquals(evicted, probe.reported.size());

        probe.bytes = 4_000_000;
        send("PING");
        assertTrue(1000 - probe.host().keyCount() > evicted, "eviction continues if the state has freed nothing");
    }

    @Test
    void aDeferredReplyPrecedesThoseOfLaterCommandsAndItsErrorIsCounted() {
        assertNull(send("PROBE.READ"));
        assertNull(send("ECHO next"));
        probe.deferred.getFirst().complete(out -> out.error("PROBE failed"));
        List<Reply> replies = client.all();
        assertTrue(replies.getFirst().toString().contains("PROBE failed"));
        assertEquals(Reply.Bulk.of("next"), replies.getLast());
        assertTrue(info("errorstats").contains("errorstat_PROBE:count=1"));
    }

    @Test
    void aHandlerMayCompleteItsOwnDeferredReply() {
        probe.handler = call -> call.defer().complete(out -> out.error("PROBE failed"));
        assertTrue(String.valueOf(send("PROBE.READ")).contains("PROBE failed"));
        assertTrue(info("errorstats").contains("errorstat_PROBE:count=1"));
    }

    @ParameterizedTest
    @CsvSource({"OFF, 0", "SKIP, 1"})
    void aDeferredReplyObeysClientReply(String mode, int replies) {
        send("CLIENT REPLY " + mode);
        send("PROBE.READ");
        send("ECHO next");
        probe.deferred.getFirst().complete(out -> out.integer(1));
        assertEquals(List.of(Reply.Bulk.of("next")).subList(0, replies), client.all());
    }

    @Test
    void aDisconnectOrARoleChangeEndsTheWait() {
        MemoryClient leaving = server.client();
        leaving.command("PROBE.READ");
        leaving.close();
        assertFalse(probe.deferred.getFirst().isWanted());

        send("PROBE.READ");
        server.client().command("REPLICAOF", "127.0.0.1", "1");
        assertFalse(probe.deferred.getLast().isWanted());
        probe.deferred.forEach(reply -> reply.complete(out -> out.integer(7)));
        assertFalse(client.all().contains(new Reply.Int(7)));
    }

    @Test
    void aDeferredReplyJoinsTheOpenCommitRound() {
        server.store.clients.commits.enable();
        send("PROBE.READ");
        client.session().forgetRound();
        probe.deferred.getFirst().complete(out -> out.integer(1));
        assertNotEquals(0, client.session().commitRound());
    }

    @Test
    void deletedKeysArePropagatedBesideTheCommand() {
        send("HSET a:1 f v");
        server.takeChanges();
        probe.handler = call -> {
            call.deleteKey(bytes("a:1"));
            call.deleteKey(bytes("a:2"));
            call.definitionsChanged();
            call.out().ok();
        };
        send("PROBE.WRITE");
        assertEquals(
                " MULTI DEL a:1 PROBE.WRITE EXEC ",
                ByteText.of(server.takeChanges()).replaceAll("([*$]\\d+|\r\n)+", " "));
    }

    @ParameterizedTest
    @CsvSource({
        "~*, '', true, true",
        "%R~*, '', true, false",
        "~doc:*, '', false, false",
        "~doc:*, doc:, true, true",
        "~d?[a-c]*, doc:, true, true",
        "%W~doc*, doc:, false, true",
        "~doc:1*, doc:, false, false",
        "~doc:, doc:, false, false",
        "~*:, doc:, false, false",
        "~doc\\*, doc*, false, false",
        "~do[c*, doc, false, false",
        "(~doc:* +get), doc:, false, false",
        "(~doc:* +@all), doc:, true, true"
    })
    void aPrefixNeedsOnePatternThatCoversIt(String rule, String prefix, boolean reads, boolean writes) {
        client.command("ACL", "SETUSER", "u", "on", "nopass", "+@all", rule);
        send("AUTH u any");
        probe.handler = call -> call.out()
                .bulk(call.mayAccessPrefix(bytes(prefix), false) + " " + call.mayAccessPrefix(bytes(prefix), true));
        assertEquals(Reply.Bulk.of(reads + " " + writes), send("PROBE.READ"));
    }

    @Test
    void aStoppedServerClosesTheStateOnceAndRunsNoTask() {
        send("PROBE.WATCH a:");
        probe.host().later(() -> probe.reported.add("before"));
        dataset.extensions.close();
        dataset.extensions.close();
        probe.host().later(() -> probe.reported.add("after"));
        server.advance(1);
        assertEquals(1, probe.closes);
        assertEquals(List.of(), probe.reported);
    }
}
