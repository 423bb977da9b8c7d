package dev.vedette.launcher.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClockTest {

    @Test
    void theZoneOfTheProcessCountsBeforeTheMachines(@TempDir Path directory) throws IOException {
        Path utc = Files.createSymbolicLink(directory.resolve("utc"), Path.of("/usr/share/zoneinfo/Etc/UTC"));
        Path berlin = Files.createSymbolicLink(directory.resolve("berlin"), Path.of("../zoneinfo/Europe/Berlin"));
        assertTrue(LocalClock.isUtc(null, utc));
        assertFalse(LocalClock.isUtc(null, berlin));
        assertTrue(LocalClock.isUtc("UTC", berlin));
        assertFalse(LocalClock.isUtc("Europe/Berlin", utc));
        assertFalse(LocalClock.isUtc("UTC+3", utc));
    }

    @Test
    void aCopiedOrMissingZoneFileIsLeftToTheJdk(@TempDir Path directory) throws IOException {
        assertFalse(LocalClock.isUtc(null, Files.createFile(directory.resolve("UTC"))));
        assertFalse(LocalClock.isUtc(null, directory.resolve("none")));
    }
}
