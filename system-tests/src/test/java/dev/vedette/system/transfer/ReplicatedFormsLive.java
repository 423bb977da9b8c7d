package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes whose replicated form has another effect when a client sends it, and the load that their repair puts on the source. */
class ReplicatedFormsLive extends ImportFixture {

    private static final String NO_DELAY = "repl-diskless-sync-delay 0";

    @Test
    void trimsRetriesAndSketchesNeedNoRepair() throws IOException {
        Node source = sources.withPeer(Peer.REDIS8).startServer(NO_DELAY, "hll-sparse-max-bytes 15000");
        Node target = targets.startServer();
        repeat(source, 1500, "redis.call('XADD', 'capped', '*', 'body', string.rep(redis.sha1hex(i), 40))");
        ToolRun tool = follow(source, target, (_, _) -> {
            send(source, "XADD capped MAXLEN ~ 1400 LIMIT 5000 * n 1;XTRIM capped MAXLEN ~ 1300 LIMIT 5000");
            send(source, "XADD capped MINID ~ 1 LIMIT 5 * n 2;XTRIM capped MINID ~ 1 LIMIT 5");
            for (int attempt = 0; attempt < 2; attempt++) {
                send(source, "XADD capped IDMPAUTO shop * n 3;XADD capped MAXLEN ~ 1300 LIMIT 9 IDMP shop 17 * n 4");
            }
            repeat(source, 3000, "redis.call('PFADD', 'visitors', i)");
            send(source, "PFMERGE all visitors;PFCOUNT all;PFCOUNT all visitors");
        });

        assertFalse(tool.printed("Repaired") || tool.printed("The target refused"), tool::output);
        String retry = "XADD capped IDMP shop 17 * n 4";
        assertEquals(query(source, retry), query(target, retry));
        for (String read : List.of("XLEN capped", "PFCOUNT all visitors")) {
            assertEquals(query(source, read), query(target, read), read);
        }
    }

    @Test
    void aLimitedTrimIsExportedWithoutARepair() throws IOException {
        Node source = targets.startClusterNodes(1, NO_DELAY).getFirst();
        Side.cluster(List.of(source), 0).awaitServing();
        Node target = sources.withPeer(Peer.VALKEY9).startServer();
        ToolRun tool = new ToolRun(false, (run, line) -> {
            if (line.startsWith(ToolRun.IN_SYNC)) {
                send(source, "XADD s MAXLEN ~ 5 LIMIT 9 * n 1;XADD s MINID ~ 1 LIMIT 9 * n 2");
                run.signal("INT");
            }
        });
        tool.expect(
                0,
                "cluster",
                "export",
                source.address(),
                "--to",
                target.address(),
                "--follow",
                "--no-backup",
                "--spool-dir",
                directory);
        assertEquals(0, calls(target, "restore"), tool::output);
        assertCopied(source, target);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--fence", "--scan"})
    void aLargeKeyIsNotReadForEachChange(String method) throws IOException {
        Node source = sources.startServer(NO_DELAY, "notify-keyspace-events EA", "rdbcompression no");
        Node target = targets.startServer();
        send(source, "SETRANGE large 30000000 x");
        follow(
                source,
                target,
                (_, _) -> {
                    // A copy between databases is repaired. The marker shows that the stream and the small repairs
                    // continue.
                    for (int i = 0; i < 5; i++) {
                        String marker = "marker" + i;
                        send(
                                source,
                                "SETRANGE large 0 " + i + ";COPY large copy DB 1 REPLACE;SELECT 2;SET " + marker
                                        + " 1;MOVE " + marker + " 0");
                        Eventually.equal("the marker arrives", "1", () -> query(target, "EXISTS " + marker));
                    }
                    try (TestClient client = target.connect()) {
                        client.call("SELECT", "1");
                        assertFalse(
                                "4".equals(client.text("GETRANGE", "copy", "0", "0")), "the last change is postponed");
                    }
                },
                method);
        try (TestClient client = target.connect()) {
            client.call("SELECT", "1");
            assertEquals("4", client.text("GETRANGE", "copy", "0", "0"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "SWAPDB 0 1"})
    void expiredDataIsDeletedWithTheCopy(String deletion) throws IOException {
        Node source = sources.withPeer(Peer.REDIS8).startServer(NO_DELAY);
        Node target = targets.startServer();
        ToolRun tool = follow(source, target, (_, _) -> {
            send(
                    source,
                    "DEBUG SET-ACTIVE-EXPIRE 0;MULTI;RPUSH cart old;PEXPIRE cart 50;HSETEX fields PX 50 FIELDS 1 old 1;EXEC;SET first 1");
            Eventually.equal("the writes arrive", "1", () -> query(target, "EXISTS first"));
            Eventually.equal("the key expires", "0", () -> query(target, "EXISTS cart"));
            send(source, deletion + ";SET second 1");
            Eventually.equal("the copy is replaced", "1", () -> query(target, "EXISTS second"));
            assertEquals("1", query(target, "DBSIZE"));
            send(source, "RPUSH cart new;PEXPIRE cart 9999999;HSET fields new 1");
        });
        assertFalse(tool.printed("Repaired"), tool::output);
        assertEquals(List.of("new"), TestClient.list(target.port(), "LRANGE", "cart", "0", "-1"));
    }

    private ToolRun follow(Node source, Node target, ToolRun.Listener inSync, String... options) {
        return runImport(
                0,
                ToolRun.IN_SYNC,
                inSync,
                Stream.concat(Stream.of(target.address(), "--from", source.address(), "--follow"), Stream.of(options))
                        .toArray());
    }
}
