package dev.vedette.tools.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.tools.command.ToolException;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupManifestTest {

    @TempDir
    Path directory;

    private BackupManifest manifest() {
        return new BackupManifest(List.of(
                new BackupManifest.Part(
                        directory.resolve("a.rdb"), SlotSet.of(0, 9).plus(SlotSet.of(11, 11)), 5),
                new BackupManifest.Part(
                        directory.resolve("b.rdb"), SlotSet.of(10, 10).plus(SlotSet.of(12, 16383)), 7)));
    }

    @Test
    void isReadAsItWasWritten() throws Exception {
        Files.writeString(directory.resolve("cluster.json"), manifest().toJson(Instant.EPOCH));
        assertEquals(manifest(), BackupManifest.read(directory));
    }

    @Test
    void damageNeverLosesOrRepeatsASlot() throws IOException {
        int rejected = 0;
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder(manifest().toJson(Instant.EPOCH));
            int at = random.nextInt(text.length());
            text.replace(
                    at,
                    at + random.nextInt(8),
                    List.of("", "1", "-", "\"", "null", "[]").get(random.nextInt(6)));
            Files.writeString(directory.resolve("cluster.json"), text);
            try {
                List<SlotSet> slots = BackupManifest.read(directory).parts().stream()
                        .map(BackupManifest.Part::slots)
                        .toList();
                assertEquals(
                        manifest().parts().stream()
                                .map(BackupManifest.Part::slots)
                                .toList(),
                        slots,
                        "seed " + seed);
            } catch (ToolException invalid) {
                rejected++;
            }
        }
        assertTrue(rejected > 100);
    }
}
