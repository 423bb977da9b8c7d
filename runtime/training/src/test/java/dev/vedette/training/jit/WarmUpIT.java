package dev.vedette.training.jit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Execution(ExecutionMode.CONCURRENT)
class WarmUpIT {

    @TempDir
    Path temporary;

    /** The warm-up throws if any of its steps fails. Two rounds include every step and every command. */
    @ParameterizedTest
    @EnumSource(names = {"NONE", "FSYNC_ALWAYS"})
    void comesToItsEndAndLeavesNothing(WarmUp.Aof aof) throws Exception {
        Path forgotten = Files.createDirectory(temporary.resolve("vedette-warm-up1"));
        Files.writeString(forgotten.resolve("log"), "of a process that was killed");
        Files.setLastModifiedTime(forgotten, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
        WarmUp.runOnce(
                temporary,
                new SpareCpu(temporary, temporary, Duration.ZERO, () -> false),
                new WarmUp.Profile(aof, aof != WarmUp.Aof.NONE),
                Round.choose(2, WarmUp.ROUNDS));
        assertEquals(List.of(), files());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(temporary)) {
            return files.toList();
        }
    }
}
