package dev.vedette.store.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingFeaturesTest {

    @TempDir
    Path folder;

    private List<String> findings(String... lines) throws Exception {
        return MissingFeatures.in(ServerConfig.of(folder, lines)).stream()
                .map(finding ->
                        finding.text().split(" ", 4)[0] + " " + finding.text().split(" ", 4)[1])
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
    void aModuleIsNamed() throws Exception {
        assertEquals(List.of("Module /lib/bloom.so"), findings("loadmodule /lib/bloom.so"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/usr/local/lib/redis/modules/rejson.so",
                "librejson.so",
                "./redisbloom.so",
                "/usr/lib/valkey/libjson.so",
                "libvalkey_bloom.so",
                "redisbloom.Linux-x86_64.2.8.so",
                "libjson.dylib"
            })
    void aBuiltInModuleGetsOnlyANotice(String path) throws Exception {
        assertEquals(List.of(), findings("loadmodule " + path));
        assertEquals(
                List.of("Module " + path + " is not needed: its commands are built in"),
                InstalledExtensions.notices(
                        ServerConfig.of(folder, "loadmodule " + path, "loadmodule /json/redisearch.so")));
        assertEquals(List.of("The arguments"), findings("loadmodule " + path + " INITIAL_SIZE 400"));
    }

    @Test
    void anAppendOnlyFileThatIsPassedOverIsNamedIfThereIsOne() throws Exception {
        Path files = Files.createDirectory(folder.resolve("appendonlydir"));
        assertEquals(List.of(), findings());
        Files.createFile(files.resolve("appendonly.aof.manifest"));
        List<MissingFeatures.Finding> findings = MissingFeatures.in(ServerConfig.of(folder));
        assertTrue(findings.getFirst().text().contains(files.toString()));
    }
}
