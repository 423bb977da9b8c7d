package dev.vedette.system.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.transcript.TranscriptTest;
import dev.vedette.store.type.DataTypes;
import dev.vedette.wire.rdb.RdbFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store finds the extensions on its class path, and reports them as Redis's modules. */
class BundledExtensionsTest {

    @TempDir
    Path directory;

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return TranscriptTest.play("extensions");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ReJSON-RL",
                "MBbloom--",
                "MBbloomCF",
                "CMSk-TYPE",
                "TopK-TYPE",
                "TDIS-TYPE",
                "trietype0",
                "TSDB-TYPE",
                "vectorset"
            })
    void anOpaqueValueWithAnExtensionsTypeNameIsWrittenUnchanged(String name) {
        OpaqueValue opaque = new OpaqueValue(name, RdbFormat.TYPE_MODULE_2);
        assertEquals("OpaqueType", DataTypes.of(opaque).getClass().getSimpleName());
    }

    /** Returns the first two words of each warning. */
    private List<String> findings(String line) throws Exception {
        return MissingFeatures.in(ServerConfig.of(directory, line)).stream()
                .map(finding -> finding.replaceFirst("(\\S+ \\S+).*", "$1"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/usr/local/lib/redis/modules/rejson.so",
                "librejson.so",
                "./redisbloom.so",
                "redisearch.so",
                "redistimeseries.so",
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
                        ServerConfig.of(directory, "loadmodule " + path, "loadmodule /json/redisgears.so")));
        assertThrows(FatalConfigException.class, () -> findings("loadmodule " + path + " UNKNOWN 400"));
    }

    @Test
    void anotherModuleGetsAWarning() throws Exception {
        assertEquals(List.of("Module /lib/bloom.so"), findings("loadmodule /lib/bloom.so"));
    }
}
