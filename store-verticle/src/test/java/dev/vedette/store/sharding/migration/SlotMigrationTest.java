package dev.vedette.store.sharding.migration;

import static dev.vedette.store.sharding.migration.TwoShards.client;
import static dev.vedette.store.sharding.migration.TwoShards.id;
import static dev.vedette.store.sharding.migration.TwoShards.show;
import static dev.vedette.store.sharding.migration.TwoShards.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.store.state.disk.ExtensionDefinitions;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlotMigrationTest {

    /** The key "k" is in slot 7629. */
    private static final String MOVED = "MOVED 7629 10.0.0.1:7001";

    @TempDir
    Path directory;

    private TwoShards shards;
    private MemoryServer source;
    private MemoryServer target;

    @BeforeEach
    void start() throws IOException {
        start("plain");
    }

    private void start(String name, String... configuration) throws IOException {
        if (shards != null) {
            shards.awaitSaved();
        }
        shards = new TwoShards(directory.resolve(name), configuration);
        source = shards.source;
        target = shards.target;
    }

    @AfterEach
    void stop() {
        shards.awaitSaved();
    }

    private void write(String... commands) {
        for (String command : commands) {
            Reply reply = shards.call(source, command);
            assertFalse(reply.isError(), command + ": " + reply);
        }
    }

    private void fillWithEveryType() {
        write(
                "SET k 1",
                "SET ttl x PX 1000000000",
                "SETRANGE large 700000 end",
                "SETRANGE large 262143 seam",
                "PEXPIRE large 1000000000",
                "RPUSH list a b c",
                "SADD set 1 2 x",
                "ZADD zset 0.1 a -inf b",
                "HSET hash f v",
                "HSET fields a 1 b 2",
                "HPEXPIRE fields 1000000000 FIELDS 1 a",
                "PFADD hll a b",
                "XADD stream 1-1 f v",
                "XGROUP CREATE stream g 0",
                "XREADGROUP GROUP g c STREAMS stream >");
        for (int i = 0; i < 600; i++) {
            write("SET key:" + i + " " + i, "SET {tag}" + i + " v", "RPUSH long " + i);
        }
    }

    @Test
    void movesEveryTypeAndTheChangesMadeMeanwhile() {
        fillWithEveryType();
        shards.beginUntil("DATA", "copying");
        write(
                "INCR k",
                "DEL key:1",
                "SET new v EX 1000000",
                "SPOP set",
                "RENAME {tag}1 {tag}renamed",
                "PFCOUNT hll",
                "XADD stream * f w",
                "XREADGROUP GROUP g d STREAMS stream >",
                "SORT long STORE {long}sorted",
                "PUBLISH channel message");
        shards.delivers = request -> !request.equals("SETTLE");
        shards.awaitState(source, "catching-up");
        write("INCRBYFLOAT k 0.5", "APPEND large " + "x".repeat(200_000));
        String digest = shards.run(source, "DEBUG DIGEST");
        String pending = shards.run(source, "XINFO GROUPS stream");
        String fieldTtl = shards.run(source, "HPEXPIRETIME fields FIELDS 2 a b");
        long keys = stored(source);

        shards.complete();

        assertEquals(digest, shards.run(target, "DEBUG DIGEST"));
        assertEquals(pending, shards.run(target, "XINFO GROUPS stream"));
        assertEquals(fieldTtl, shards.run(target, "HPEXPIRETIME fields FIELDS 2 a b"));
        assertEquals(Long.toString(keys), shards.run(target, "DBSIZE"));
        assertEquals("0", shards.run(source, "DBSIZE"));
        assertEquals(MOVED, shards.run(source, "GET k"));
        shards.await(() -> stored(source) == 0);
    }

    @Test
    void changesReachTheTargetWhenTheSourceHasNeitherReplicaNorAof() {
        source.store.dataset.changes.close();
        source.store.dataset.replication.dropStream();
        shards.beginUntil("SETTLE", "catching-up");
        long offset = source.store.dataset.changes.offset();
        write("SET k late");
        shards.complete();
        assertEquals("late", shards.run(target, "GET k"));
        assertEquals(offset, source.store.dataset.changes.offset());
    }

    @Test
    void bothChangeStreamsReplayToTheNewState() throws RespFormatException {
        fillWithEveryType();
        shards.beginUntil("SETTLE", "catching-up");
        write("INCR k");
        shards.complete();
        shards.await(() -> stored(source) == 0);
        assertEquals(0, stored(replay(source)));
        assertEquals(
                shards.run(target, "DEBUG DIGEST"), show(client(replay(target)).command("DEBUG", "DIGEST")));
    }

    private static MemoryServer replay(MemoryServer server) throws RespFormatException {
        MemoryServer copy = new MemoryServer("enable-debug-command yes");
        MemoryClient client = client(copy);
        CommandDecoder decoder = new CommandDecoder();
        decoder.feed(Buffer.buffer(server.takeChanges()));
        for (byte[][] command = decoder.next(); command != null; command = decoder.next()) {
            assertFalse(client.command(command) instanceof Reply.Error);
        }
        return copy;
    }

    @Test
    void importedKeysAreInvisibleAndDoNotExpire() {
        shards.run(target, "CONFIG SET notify-keyspace-events KEA");
        MemoryClient subscriber = client(target);
        subscriber.command("PSUBSCRIBE", "*");
        write("SET k v PX 100000", "RPUSH list a", "PEXPIRE list 100000");
        target.advance(200_000);
        shards.beginUntil("SETTLE", "catching-up");
        shards.await(() -> stored(target) == 2);
        target.store.dataset.keyspace.database(0).expireDue(System.nanoTime() + 1_000_000_000L);
        assertEquals("0", shards.run(target, "DBSIZE"));
        assertEquals("[0, []]", shards.run(target, "SCAN 0 COUNT 100000"));
        assertEquals("nil", shards.run(target, "RANDOMKEY"));
        assertEquals("MOVED 7629 10.0.0.1:7000", shards.run(target, "GET k"));
        write("PERSIST k", "PERSIST list");
        shards.complete();
        assertEquals("v", shards.run(target, "GET k"));
        assertEquals("1", shards.run(target, "LLEN list"));
        assertEquals(List.of(), subscriber.all());
    }

    @Test
    void readsAndWritesWaitUntilTheTargetHasTheNewMap() {
        write("SET k 1");
        MemoryClient transaction = client(source);
        transaction.command("MULTI");
        transaction.command("INCR", "k");
        MemoryClient blocked = client(source);
        blocked.command("BLPOP", "{k}list", "0");
        shards.beginUntil("FINISH", "holding");
        MemoryClient reader = client(source);
        assertNull(reader.command("GET", "k"));
        assertNull(transaction.command("EXEC"));
        assertEquals("PONG", shards.run(source, "PING"));

        shards.informed.remove(target);
        shards.delivers = request -> !request.equals("PUT");
        shards.awaitState(source, "releasing");
        assertNull(reader.next());
        assertNull(client(source).command("GET", "k"));

        shards.complete();
        shards.turn();
        assertEquals(MOVED, show(reader.next()));
        assertEquals(MOVED, show(transaction.next()));
        assertEquals(MOVED, show(blocked.next()));
        assertEquals("1", shards.run(target, "GET k"));
    }

    @Test
    void otherSlotsAreServedDuringTheHold() {
        write("SET k 1", "SET foo 1");
        shards.delivers = request -> !request.equals("FINISH");
        shards.run(target, "CLUSTER MIGRATION IMPORT 7000 8000");
        shards.awaitState(source, "holding");
        assertEquals("2", shards.run(source, "INCR foo"));
        shards.complete();
        shards.await(() -> stored(source) == 1);
        assertEquals("[k]", shards.run(target, "KEYS *"));
    }

    @Test
    void aSourceThatProposedCommitNeverResumesOnItsOwn() {
        write("SET k 1");
        shards.commits = change -> !(change instanceof MapChange.CommitMigration);
        shards.begin();
        shards.awaitState(source, "committing");
        MemoryClient writer = client(source);
        assertNull(writer.command("SET", "k", "2"));
        source.advance(6000);
        shards.turn();
        assertEquals(HeldSlots.UNDECIDED, show(writer.next()));
        assertEquals(HeldSlots.UNDECIDED, shards.run(source, "GET k"));
        shards.complete();
        assertEquals("1", shards.run(target, "GET k"));
    }

    @Test
    void anUnconfirmedHoldEndsWithAnAbort() {
        write("SET k 1");
        shards.beginUntil("FINISH", "holding");
        MemoryClient writer = client(source);
        assertNull(writer.command("INCR", "k"));
        source.advance(6000);
        shards.awaitState(source, "failed");
        assertEquals("2", show(writer.next()));
        assertAborted("has not confirmed");
    }

    private void assertAborted(String cause) {
        shards.awaitState(source, "failed");
        assertTrue(
                shards.task(source).toString().contains(cause),
                shards.task(source).toString());
        shards.await(() -> stored(target) == 0);
        assertEquals("OK", shards.run(source, "SET k after"));
    }

    @Test
    void aBrokenLinkAbortsAndTheNextAttemptStartsClean() {
        write("SET k 1", "SET gone 1");
        shards.beginUntil("SETTLE", "catching-up");
        shards.await(() -> stored(target) == 2);
        shards.breakLinks();
        assertAborted("the connection was closed");
        write("DEL gone");
        shards.begin();
        shards.complete();
        assertEquals("[k]", shards.run(target, "KEYS *"));
    }

    @Test
    void aPromotionAbortsAMigrationThatTheTargetHasConfirmed() {
        write("SET k 1");
        shards.commits = change -> !(change instanceof MapChange.CommitMigration);
        shards.begin();
        shards.awaitState(source, "committing");
        Shard shard = Objects.requireNonNull(shards.map.shardOf(id(target)));
        shards.apply(new MapChange.Promote(shard.id(), shard.version(), shard.leader(), 0, List.of(), false));
        shards.commits = change -> true;
        shards.awaitState(source, "failed");
        assertEquals("1", shards.run(source, "GET k"));
        assertAborted("failover");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void flushAllOnEitherSideAborts(boolean onSource) {
        write("SET k 1");
        shards.beginUntil("SETTLE", "catching-up");
        shards.await(() -> stored(target) == 1);
        shards.run(onSource ? source : target, "FLUSHALL");
        shards.delivers = request -> true;
        shards.awaitState(target, "failed");
        shards.awaitState(source, "failed");
        assertEquals(onSource ? "nil" : "1", shards.run(source, "GET k"));
        assertTrue(shards.task(onSource ? source : target).toString().contains("flushed"));
        shards.await(() -> stored(target) == 0);
    }

    @Test
    void aTargetWithoutSearchFailsTheMigrationOfIndexedKeys() {
        write("SET k 1");
        source.store.dataset.persistence.definitions.setOwner(new ExtensionDefinitions.Owner() {
            @Override
            public List<byte[][]> definitions() {
                return List.<byte[][]>of(ByteText.bytes(List.of("FT.CREATE", "idx", "SCHEMA", "a", "TAG")));
            }

            @Override
            public void loaded(List<byte[][]> definitions) {}
        });
        shards.begin();
        shards.awaitState(source, "failed");
        String task = shards.task(source).toString();
        assertTrue(task.contains("the target does not support search indexes"), task);
        assertEquals("1", shards.run(source, "GET k"));
    }

    @Test
    void eitherSideCanCancel() {
        assertEquals("ERR No migrations ongoing", shards.run(source, "CLUSTER CANCELSLOTMIGRATIONS"));
        shards.beginUntil("SETTLE", "catching-up");
        assertEquals("OK", shards.run(source, "CLUSTER CANCELSLOTMIGRATIONS"));
        assertEquals("cancelled", shards.task(source).get("state"));
        String id = shards.run(target, "CLUSTER MIGRATION IMPORT 1 5 8 8");
        assertEquals("0", shards.run(target, "CLUSTER MIGRATION CANCEL ID other"));
        assertEquals("1", shards.run(target, "CLUSTER MIGRATION CANCEL ID " + id));
        String status = shards.run(target, "CLUSTER MIGRATION STATUS ID " + id);
        assertTrue(
                status.startsWith("[[id, " + id + ", slots, 1-5 8-8, source, " + id(source) + ", dest, " + id(target)
                        + ", operation, import, state, canceled"),
                status);
    }

    @Test
    void theTargetConfirmsOnlyWhenItsReplicasHaveEverything() {
        write("SET k 1");
        shards.beginUntil("FINISH", "holding");
        long offset = target.store.dataset.changes.offset();
        acknowledge(offset - 1);
        shards.delivers = request -> true;
        shards.awaitState(target, "syncing");
        for (int i = 0; i < 50; i++) {
            shards.turn();
        }
        assertEquals("holding", shards.task(source).get("state"));
        acknowledge(offset);
        shards.complete();
        assertEquals(
                offset, Objects.requireNonNull(shards.map.shardOf(id(target))).minOffset());
    }

    @Test
    void theSourceKeepsServingUntilTheTargetsReplicasHaveFsyncedTheCopy() {
        write("SET k 1");
        shards.beginUntil("SETTLE", "catching-up");
        acknowledge(Long.MAX_VALUE, 0);
        shards.delivers = request -> true;
        for (int i = 0; i < 1000; i++) {
            shards.turn();
        }
        assertEquals("catching-up", shards.task(source).get("state"));
        acknowledge(Long.MAX_VALUE, target.store.dataset.changes.offset());
        shards.complete();
    }

    @ParameterizedTest
    @CsvSource({"always, holding", "everysec, success"})
    void theLastChangesNeedAnFsyncOnReplicasIfAClientsWriteNeedsOne(String policy, String state) throws IOException {
        start(policy, "appendfsync " + policy);
        write("SET k 1");
        shards.beginUntil("FINISH", "holding");
        acknowledge(Long.MAX_VALUE, target.store.dataset.changes.offset() - 1);
        shards.delivers = request -> true;
        for (int i = 0; i < 1000; i++) {
            shards.turn();
        }
        shards.awaitState(source, state);
        acknowledge(Long.MAX_VALUE, Long.MAX_VALUE);
        shards.complete();
    }

    private void acknowledge(long offset) {
        acknowledge(offset, -1);
    }

    private void acknowledge(long offset, long fsynced) {
        target.store
                .dataset
                .replication
                .replicas()
                .put(1L, new ReplicaProgress(1, "replica", 1, ReplicaStatus.ONLINE, offset, fsynced, 0, 0));
    }

    @Test
    void aTargetWithSavePointsSavesBeforeTheCommit() throws IOException {
        start("saving", "save 3600 1");
        write("SET k saved-value");
        shards.beginUntil("FINISH", "holding");
        assertTrue(ByteText.of(Files.readAllBytes(directory.resolve("saving/node-7001/dump.rdb")))
                .contains("saved-value"));
        shards.complete();
    }

    @Test
    void aFullTargetAbortsWithItsError() {
        write("SET k 1");
        shards.run(target, "CONFIG SET maxmemory 1");
        shards.begin();
        assertAborted("OOM");
    }

    @Test
    void aBacklogOverTheReplicaLimitAborts() throws IOException {
        start("limited", "client-output-buffer-limit replica 1kb 0 0");
        write("SET k 1");
        shards.beginUntil("SETTLE", "catching-up");
        write("SET k " + "x".repeat(2000));
        assertAborted("client-output-buffer-limit");
    }

    @Test
    void theSourceAuthenticatesWithMasterauth() throws IOException {
        start("protected", "requirepass secret", "masterauth wrong");
        shards.begin();
        assertAborted("check masterauth");
        shards.run(source, "CONFIG SET masterauth secret");
        shards.begin();
        shards.complete();
    }

    @ParameterizedTest
    @CsvSource({"FLUSHALL, not a write", "SET foo 1, outside the migrating slots", "EVAL return 1 k, not a write"})
    void anImportRunsOnlyWritesToItsSlots(String command, String error) {
        shards.delivers = request -> false;
        String id = shards.run(target, "CLUSTER MIGRATION IMPORT 7000 8000");
        MemoryClient sender = client(target);
        sender.command("CLUSTER", "IMPORTSLOTS", id, "OPEN");
        shards.await(() -> !sender.session().isBlocked());
        assertEquals("OK", show(sender.next()));
        assertTrue(shards.run(target, "CLUSTER IMPORTSLOTS " + id + " FINISH").contains("does not expect"));
        sender.command(
                "CLUSTER",
                "IMPORTSLOTS",
                id,
                "DATA",
                RespEncoder.command(command.split(" ")).toString());
        shards.await(() -> !sender.session().isBlocked());
        assertTrue(show(sender.next()).contains(error));
        assertEquals(0, stored(target));
    }

    /** Valkey 9.1 and Redis 8.8 give these replies. $S and $T stand for the ids of the source and the target. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            MIGRATESLOTS SLOTSRANGE 1 2                 ; syntax error
            MIGRATESLOTS SLOTSRANGE 1 2 NODE            ; syntax error
            MIGRATESLOTS X 1 2 NODE $T                  ; syntax error
            MIGRATESLOTS SLOTSRANGE 1 NODE $T           ; Invalid or out of range slot
            MIGRATESLOTS SLOTSRANGE 1 20000 NODE $T     ; Invalid or out of range slot
            MIGRATESLOTS SLOTSRANGE 2 1 NODE $T         ; Start slot number 2 is greater than end slot number 1.
            MIGRATESLOTS SLOTSRANGE a b NODE $T         ; No slot ranges specified
            MIGRATESLOTS SLOTSRANGE 1 2 NODE x          ; Invalid node name: x
            MIGRATESLOTS SLOTSRANGE 1 2 NODE $S         ; Target node can not be this node.
            MIGRATESLOTS SLOTSRANGE 1 5 3 7 NODE $T     ; Slot range 3-7 overlaps with previous range 1-5.
            MIGRATESLOTS SLOTSRANGE 100 100 NODE $T     ; Slots are not served by this node.
            MIGRATESLOTS SLOTSRANGE 99 100 NODE $T      ; Requested slots span multiple shards
            MIGRATESLOTS SLOTSRANGE 1 5 NODE $T SLOTSRANGE 4 8 NODE $T ; Slot ranges in migrations overlap
            MIGRATION x y                               ; unknown argument
            MIGRATION STATUS x                          ; unknown argument
            MIGRATION IMPORT 1                          ; wrong number of arguments for 'cluster|migration' command
            MIGRATION IMPORT 2 1                        ; start slot number 2 is greater than end slot number 1
            MIGRATION IMPORT 1 5 3 7                    ; Slot 3 specified multiple times
            MIGRATION IMPORT 1 2                        ; this node is already the owner of the slot range
            MIGRATION IMPORT 99 100                     ; slots belong to different source nodes
            """)
    void invalidRequestsGetTheErrorsOfValkeyAndRedis(String command, String error) {
        shards.apply(new MapChange.AssignSlot(100, "target"));
        shards.turn();
        String request = "CLUSTER " + command.replace("$S", id(source)).replace("$T", id(target));
        assertEquals("ERR " + error, shards.run(source, request));
        assertEquals(List.of(), shards.map.migrations());
    }
}
