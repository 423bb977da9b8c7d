package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.file.Directories;
import dev.vedette.testkit.filesystem.StoredFileContract;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays Raft logs that were recorded at commit 44afb3a, and compares the result with the map that its servers had. The logs
 * include failovers, a replaced server, RECOVER-SHARD, both kinds of slot migration and a forgotten node.
 */
class ReleasedLogsIT {
    @ParameterizedTest
    @CsvSource({"group, false", "cluster, false", "group, true"})
    void aLevelZeroLogGivesTheSameMap(String mode, boolean votesEmptiedByFullDisks, @TempDir Path home)
            throws IOException {
        Path recorded = Path.of("src/test/resources/level-0", mode);
        ClusterMap expected = MapJson.read(Files.readString(recorded.resolve("map.json")), ClusterMap.class);
        List<String> majority = expected.voters().subList(0, 2);
        try (TestGroup group = new TestGroup(home)) {
            for (int i = 0; i < majority.size(); i++) {
                TestGroup.copy(recorded.resolve("voter" + (i + 1)), group.directory(majority.get(i)));
                Path directory = group.directory(majority.get(i));
                if (votesEmptiedByFullDisks) {
                    Files.write(Directories.list(directory).getFirst().resolve("current/raft-meta"), new byte[0]);
                }
                group.start(majority.get(i));
            }
            String leader = group.leader(majority.toArray(String[]::new));
            assertEquals(expected, group.map(leader));
            assertEquals(0, expected.featureLevel());
            group.stop(leader);
            assertEquals(List.of(), StoredFileContract.exposed(group.directory(leader)));
        }
    }
}
