package dev.vedette.store.type.stream;

import dev.vedette.store.RandomCommands;
import dev.vedette.syntax.Decimals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends random stream commands to Redis 8.8 and to an in-memory store. Run by {@code make test-peers}. */
class RandomCommandsLive {

    private static final List<String> CHANGED_SINCE_7_0 = List.of(
            "XSETID key rising",
            "XSETID key id",
            // A count that only grows: after a lower one, Redis 8.8 reports a negative lag.
            "XSETID key rising ENTRIESADDED added MAXDELETEDID id",
            "XGROUP CREATECONSUMER key group consumer",
            "XINFO STREAM key",
            "XINFO GROUPS key",
            "XDELEX key ACKED IDS 2 id id",
            "XDELEX key DELREF IDS 2 id id",
            "XACKDEL key group ACKED IDS 3 id id id",
            "XACKDEL key group DELREF IDS 2 id id",
            "XNACK key group SILENT IDS 2 id id",
            "XNACK key group FATAL IDS 1 id FORCE");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void repliesAndDataAreTheSame(long seed) throws Exception {
        List<String> commands = new ArrayList<>(RandomCommandsRedisIT.COMMANDS_TO_CHOOSE);
        commands.addAll(CHANGED_SINCE_7_0);
        String program = Objects.requireNonNull(System.getenv("REDIS8"), "REDIS8 must name the server program");
        RandomCommandsRedisIT usual = new RandomCommandsRedisIT();
        AtomicLong added = new AtomicLong();
        new RandomCommands(
                        commands,
                        (kind, random) -> kind.equals("added")
                                ? Decimals.bytes(added.addAndGet(10_000))
                                : usual.argument(kind, random),
                        Set.of())
                .normalizing(reply -> reply.replaceAll("(\"lag\"\\s+\\d+\\) \\(integer\\) )-\\d+", "$10"))
                .compare(program, folder, seed, 6000);
    }
}
