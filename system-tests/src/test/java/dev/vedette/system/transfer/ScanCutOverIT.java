package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Node;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads, writes and replaced keys at the end of an import with SCAN. */
class ScanCutOverIT extends ImportFixture {

    private static final String SAVING = "Saving";

    @ParameterizedTest
    @ValueSource(strings = {"+command", "-command"})
    void aReadThatCountsAsAChangeIsNoWrite(String permission) throws IOException {
        Node source = sources.startServer();
        Node target = targets.startServer();
        send(source, "PFADD visitors a b;ACL SETUSER default " + permission);
        ToolRun tool = runImport(
                0,
                SAVING,
                (_, _) -> send(source, "PFCOUNT visitors"),
                target.address(),
                "--from",
                source.address(),
                "--scan");
        assertEquals(permission.startsWith("-"), tool.printed("Comparing all keys again"), tool::output);
        assertEquals("2", query(target, "PFCOUNT visitors"));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "EA, --merge=false, INCR beat, pass --exclude for \"beat\"",
                "E, --exclude=other, INCR beat;INCR other, pass --exclude for \"beat\"",
                "E, --merge=false, RPUSH queue job;LPOP queue, stop all its writers"
            })
    void aWriteFailsTheImportWithItsKey(String events, String option, String writes, String remedy) throws IOException {
        Node source = sources.startServer("notify-keyspace-events " + events);
        Node target = targets.startServer();
        ToolRun tool = runImport(
                3,
                SAVING,
                (_, _) -> send(source, writes),
                target.address(),
                "--from",
                source.address(),
                "--scan",
                option);
        assertPrinted(tool, remedy);
    }

    @ParameterizedTest
    @CsvSource({"E, --fence", "E, --compare", "EA, --compare"})
    void deletedKeysAreRemovedBeforeTheirSuccessorsAreCopied(String events, String option) throws IOException {
        Node source = sources.startServer("notify-keyspace-events " + events);
        Node target = targets.startServer("maxmemory-policy allkeys-lru");
        repeat(source, 4000, "redis.call('SET', 'old:' .. i, string.rep('x', 2000))");
        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    long used = Long.parseLong(target.info("memory", "used_memory"));
                    send(target, "CONFIG SET maxmemory " + (used + 6_000_000));
                    send(source, "FLUSHALL");
                    repeat(source, 4000, "redis.call('SET', 'new:' .. i, string.rep('x', 2000))");
                },
                target.address(),
                "--from",
                source.address(),
                "--scan",
                "--follow",
                option);
        assertCopied(source, target);
    }
}
