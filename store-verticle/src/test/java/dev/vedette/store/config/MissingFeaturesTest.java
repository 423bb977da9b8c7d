package dev.vedette.store.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingFeaturesTest {

    @TempDir
    Path folder;

    private List<String> findings(String... lines) throws Exception {
        return MissingFeatures.in(ServerConfig.of(folder, lines)).stream()
                .map(finding -> finding.split(" ", 4)[0] + " " + finding.split(" ", 4)[1])
                .toList();
    }

    @Test
    void nothingIsSaidOfAnOrdinaryConfiguration() throws Exception {
        assertEquals(List.of(), findings("save 900 1"));
    }

    @Test
    void clusterModeIsSupported() throws Exception {
        assertEquals(List.of(), findings("cluster-enabled yes"));
    }

    @Test
    void aModuleWithoutAnExtensionIsNamed() throws Exception {
        assertEquals(List.of("Module /lib/rejson.so"), findings("loadmodule /lib/rejson.so"));
    }

    @Test
    void anAppendOnlyFileThatIsPassedOverIsNamedIfThereIsOne() throws Exception {
        Path files = Files.createDirectory(folder.resolve("appendonlydir"));
        assertEquals(List.of(), findings());
        Files.createFile(files.resolve("appendonly.aof.manifest"));
        List<String> findings = MissingFeatures.in(ServerConfig.of(folder));
        assertTrue(findings.getFirst().contains(files.toString()));
    }
}
