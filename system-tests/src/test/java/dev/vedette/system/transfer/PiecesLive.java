package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Ports;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Values that exceed the target's limits arrive in pieces, or are refused by name before anything is deleted. */
class PiecesLive extends TransferFixture {

    private static final String[] NARROW = {"client-query-buffer-limit 1mb", "repl-diskless-sync-delay 0"};

    private final Random random = new Random(1);

    @Test
    void aServerTakesBackItsOwnBackupAndUndoesThat() throws IOException {
        Node server = servers.start(Maker.VEDETTE, NARROW);
        fillCoreTypes(server);
        send(
                server,
                "JSON.SET json $ {\"a\":[]}",
                "BF.RESERVE bloom 0.01 1500000",
                "CF.RESERVE cuckoo 2000000",
                "CF.ADD cuckoo x");
        repeat(server, 150, _ -> "JSON.ARRAPPEND json $.a \"" + text(10_000) + "\"");
        repeat(server, 150, i -> "BF.LOADCHUNK bloom " + (i * 10_000 + 1) + " " + text(10_000));
        repeat(server, 150, i -> "CF.LOADCHUNK cuckoo " + (i * 10_000 + 1) + " " + text(10_000));
        List<Reply> before = state(server);
        Reply digest = send(server, "DEBUG DIGEST");

        ToolRun restore = restore(0, server, server);
        assertEquals(digest, send(server, "DEBUG DIGEST"));
        send(server, "FLUSHALL");
        restore.follow(ToolRun.PUT_BACK);
        assertEquals(digest, send(server, "DEBUG DIGEST"));
        assertTrue(before.equals(state(server)));
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS8", "VALKEY9"})
    void anExportAndAnImportKeepEveryCounter(Peer peer) throws IOException {
        Node source = oneShard();
        fillCoreTypes(source);
        List<Reply> before = state(source);
        Node other = servers.start(peer, NARROW);
        ToolRun.succeed("cluster", "export", source.address(), "--to", other.address(), directories());
        send(source, "FLUSHALL", "CONFIG SET client-query-buffer-limit 1mb");
        ToolRun.succeed("cluster", "import", source.address(), "--from", other.address(), directories());
        assertTrue(before.equals(state(source)));
    }

    @Test
    void pendingEntriesAreDividedTooAlthoughTheLimitIsHidden() throws IOException {
        Node source = servers.start(Peer.REDIS8);
        repeat(source, 40_000, i -> "XADD s " + i + " f v");
        send(
                source,
                "XGROUP CREATE s g 0",
                "XREADGROUP GROUP g c STREAMS s >",
                "XCLAIM s g d 0 7 RETRYCOUNT 9",
                "XDEL s 5",
                "XNACK s g FAIL IDS 2 9-0 8-0");
        Reply once = send(source, "XADD s IDMP producer message * f v");
        String[] hidden = {"proto-max-bulk-len 1mb", "rename-command CONFIG \"\""};
        for (Node target : List.of(servers.start(Maker.VEDETTE, hidden), servers.start(Peer.REDIS8, hidden))) {
            restore(0, source, target);
            assertEquals(once, send(target, "XADD s IDMP producer message * f v"));
            assertEquals(send(source, "XINFO GROUPS s"), send(target, "XINFO GROUPS s"));
            assertTrue(pending(source, "s").equals(pending(target, "s")));
        }
    }

    @Test
    void indivisibleValuesAreRefusedByName() throws IOException {
        Node source = servers.start(Maker.VEDETTE, "rdbcompression no");
        send(source, "CMS.INITBYDIM sketch 200000 4", "RPUSH element " + text(2_000_000), "SETRANGE bitmap 2000000 x");
        Node target = servers.start(Maker.VEDETTE, "proto-max-bulk-len 1mb");
        send(target, "SET old 1");
        assertPrinted(
                restore(ToolRun.REFUSED, source, target),
                "\"sketch\"",
                "\"element\"",
                "\"bitmap\"",
                "proto-max-bulk-len");
        assertEquals("1", send(target, "GET old").text());

        send(source, "CONFIG SET maxmemory-clients 3mb repl-diskless-sync-delay 0");
        assertPrinted(restore(ToolRun.REFUSED, target, source), "its own backup", "\"sketch\"", "maxmemory-clients");
        assertEquals("3", send(source, "DBSIZE").text());
    }

    @Test
    void aValueIsSentWholeIfItsPiecesAreForbidden() throws IOException {
        Node source = servers.start(Maker.REDIS);
        repeat(source, 150, i -> "XADD s " + i + " f " + text(10_000));
        Node target = servers.start(Maker.REDIS, NARROW);
        send(target, "ACL SETUSER default -xsetid");
        assertPrinted(restore(ToolRun.REFUSED, source, target), "\"s\"", "xsetid", "client-query-buffer-limit");
        send(target, "CONFIG SET client-query-buffer-limit 9mb", "ACL SETUSER default -config");
        assertPrinted(restore(0, source, target), "cannot check the limits");
        assertEquals(send(source, "DEBUG DIGEST"), send(target, "DEBUG DIGEST"));
    }

    @Test
    void theHeapOfTheTargetIsALimit() throws IOException {
        Node source = servers.start(Maker.VEDETTE, "rdbcompression no");
        send(source, "CMS.INITBYDIM sketch 2000000 4");
        try (Node target = new Node(Maker.VEDETTE, Node.Kind.SERVER, directory.resolve("small"), Ports.reserve())) {
            target.configure(List.of());
            target.setVariable("VEDETTE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx64m");
            target.start();
            target.awaitServing();
            assertPrinted(restore(ToolRun.REFUSED, source, target), "\"sketch\"", "jvm_heap_max");
            send(source, "DEL sketch", "SETRANGE bitmap 60000000 x", "CONFIG SET rdbcompression yes");
            assertPrinted(restore(ToolRun.REFUSED, source, target), "bytes of data", "jvm_heap_max");
        }
    }

    private void fillCoreTypes(Node node) throws IOException {
        repeat(node, 150, _ -> "APPEND string " + text(10_000));
        repeat(node, 150, i -> "HSETEX hash PXAT " + (4_000_000_000_000L + i) + " FIELDS 1 " + i + " " + text(10_000));
        repeat(node, 150, i -> "XADD {odd " + i + " number " + i + " text " + text(10_000));
        send(
                node,
                "XGROUP CREATE {odd g 0",
                "XREADGROUP GROUP g c COUNT 50 STREAMS {odd >",
                "XGROUP CREATECONSUMER {odd g idle");
        send(
                node,
                "XCLAIM {odd g d 0 7 RETRYCOUNT 9",
                "XTRIM {odd MINID 3",
                "XDEL {odd 20 150",
                "PEXPIREAT {odd 4000000000000");
    }

    private static List<Reply> state(Node node) throws IOException {
        List<Reply> state = new ArrayList<>(pending(node, "{odd"));
        for (String query :
                List.of("DEBUG DIGEST", "HPEXPIRETIME hash FIELDS 2 1 150", "PEXPIRETIME {odd", "XINFO GROUPS {odd")) {
            state.add(send(node, query));
        }
        // The first six elements end with the number of blocks, which may change.
        state.addAll(send(node, "XINFO STREAM {odd").elements().stream().skip(6).toList());
        return state;
    }

    /** Returns the ID, owner and delivery count of each pending entry. */
    private static List<Reply> pending(Node node, String key) throws IOException {
        return send(node, "XPENDING " + key + " g - + 99999").elements().stream()
                .flatMap(entry -> Stream.of(0, 1, 3).map(entry.elements()::get))
                .toList();
    }

    private ToolRun restore(int status, Node source, Node target) throws IOException {
        send(source, "SAVE");
        Path file =
                Files.copy(source.file("dump.rdb"), directory.resolve("copy.rdb"), StandardCopyOption.REPLACE_EXISTING);
        return new ToolRun(false, ToolRun.FINISH)
                .expect(status, "restore", file, "-p", target.port(), "--yes", "--backup-dir", directory);
    }

    /** Returns text that does not compress. */
    private String text(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
