package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The option {@code --exclude}. */
class ExcludedKeysIT extends ImportFixture {

    private static final String NO_DELAY = "repl-diskless-sync-delay 0";

    @ParameterizedTest
    @ValueSource(strings = {"--fence", "--compare", "--scan"})
    void commandsThatMixKeysKeepTheirEffectOnTheOthers(String option) throws IOException {
        Node source = sources.startServer(NO_DELAY, "notify-keyspace-events EA");
        Side target = Side.cluster(targets.startClusterNodes(2), 0);
        target.awaitServing();
        send(source, "SET x:expiring 1 EX 9999;SET lasting 1;RPUSH x:list a b;RPUSH list c d;SADD x:set m;SADD set m");
        send(source, "SETRANGE x:large 99999 x;SET x:in 1;SET out 1;SET b,22 1;SELECT 3;SET x:other 1");
        ToolRun tool = new ToolRun(false, (run, line) -> {
            if (line.startsWith(ToolRun.IN_SYNC)) {
                send(source, "MSET x:1 1 one 1 two 2;DEL x:1 two;RENAME x:in in;RENAME out x:out;COPY in x:copy");
                send(source, "LMOVE x:list list LEFT LEFT;RPOPLPUSH list x:list;SUNIONSTORE union set x:set");
                send(source, "SINTERSTORE x:both set x:set;SMOVE x:set moved m;SELECT 3;INCR x:other");
                run.signal("INT");
            } else if (line.startsWith("Saving") && !option.equals("--fence")) {
                send(source, "INCR x:beat");
            }
        });
        tool.expect(
                0,
                "cluster",
                "import",
                target.address(),
                "--from",
                source.address(),
                "--follow",
                option,
                "--exclude",
                "x:*",
                "--exclude",
                "[ab],??",
                "--no-backup",
                "--spool-dir",
                directory);

        assertPrinted(tool, "Compared 7 keys and found no difference.");
        assertPrinted(tool, "\nImported from 1 master. The target has 7 keys.\n");
        assertTrue(option.equals("--scan") || !tool.printed("Repaired"), tool::output);
        send(
                source,
                "CONFIG SET min-replicas-to-write 0;DEL b,22 "
                        + String.join(" ", TestClient.list(source.port(), "KEYS", "x:*")) + ";SELECT 3;FLUSHDB");
        Side.of(source).contents().assertHeldBy(target, "the copy differs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--fence", "--scan"})
    void aMergeKeepsTheTargetsExcludedKeysAndCopiesDeletions(String option) throws IOException {
        Node source = sources.startServer(NO_DELAY);
        Node target = targets.startServer();
        send(source, "MSET beat source kept 1 deleted 1");
        send(target, "MSET beat target own 1");
        runImport(
                0,
                "[4/5]",
                (_, _) -> send(source, "APPEND beat x;DEL deleted"),
                target.address(),
                "--from",
                source.address(),
                "--merge",
                "--exclude=beat",
                option);
        assertEquals(Set.of("beat", "own", "kept"), Set.copyOf(TestClient.list(target.port(), "KEYS", "*")));
        assertEquals("target", query(target, "GET beat"));
    }

    @Test
    void aSnapshotComparisonSkipsExcludedKeysAndRepairsOthers() throws IOException {
        Node source = sources.startServer(NO_DELAY);
        Node target = targets.startServer();
        send(source, "MSET beat 1 a 1 b 1;EXPIRE b 9999;ACL SETUSER default -@read");
        ToolRun tool = runImport(
                0,
                "[5/5]",
                (_, _) -> send(target, "MSET beat 2 b 2 stray 1"),
                target.address(),
                "--from",
                source.address(),
                "--exclude=beat");
        assertPrinted(tool, "Repaired 2 keys");
        send(source, "ACL SETUSER default +@all;SET beat 2");
        assertCopied(source, target);
    }

    @Test
    void anExportOmitsAValueThatItsTargetCannotHold() throws IOException {
        Node source = targets.startClusterNodes(1, NO_DELAY).getFirst();
        Side.cluster(List.of(source), 0).awaitServing();
        Node target = sources.startServer();
        send(source, "SET k v;JSON.SET json,1 $ {};JSON.SET document $ {}");
        send(target, "SET own 1");
        List<Object> export = List.of(
                "cluster",
                "export",
                source.address(),
                "--to",
                target.address(),
                "--no-backup",
                "--spool-dir",
                directory,
                "--exclude",
                "json,*",
                "--exclude",
                "doc*");
        ToolRun refused = new ToolRun(false, ToolRun.FINISH).expect(ToolRun.REFUSED, export);

        send(target, "DEL own");
        assertPrinted(refused.follow(ToolRun.TRY_AGAIN), "Exported from 1 master. The target has 1 key.");
    }
}
