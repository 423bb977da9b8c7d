package dev.vedette.controller.agent;

import dev.vedette.controller.Clock;
import dev.vedette.controller.Platform;
import dev.vedette.file.LocalDisk;
import dev.vedette.testkit.filesystem.StoredFileContract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClaimFileTest implements Clock {

    private final LocalDisk disk = new LocalDisk(Runnable::run, Runnable::run);
    private final Platform platform = new Platform(this, disk, new Random(0), (_, _) -> {});

    /** A clean shutdown replaces the claim for the AOF with one for the saved data. */
    @Test
    void aFailedWriteLeavesTheOldOrTheNewClaim(@TempDir Path home) throws IOException {
        StoredFileContract.check(
                home,
                (directory, version) -> new ClaimFile(platform, directory.resolve("claim"), directory)
                        .write(
                                version == 1
                                        ? new ClaimFile.Claim(
                                                "copy", true, "", 5, "aof", "boot", List.of("a"), List.of())
                                        : new ClaimFile.Claim("copy", false, "id", 9, "", "", List.of("a"), List.of()),
                                false),
                directory -> Objects.toString(disk.read(directory.resolve("claim"))));
    }

    @Override
    public long nowMs() {
        return 0;
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        throw new AssertionError("a claim is written synchronously");
    }
}
