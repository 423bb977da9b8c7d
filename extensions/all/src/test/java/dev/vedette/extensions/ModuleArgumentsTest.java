package dev.vedette.extensions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A setting of a built-in module applies, or stops the start. Only tuning is skipped. */
class ModuleArgumentsTest {

    private static final String RETENTION = "loadmodule redistimeseries.so RETENTION_POLICY 5000";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redistimeseries.so RETENTION_POLICY 5000                | ts-retention-policy          | 5000
            redistimeseries.so duplicate_policy LAST                | ts-duplicate-policy          | last
            redistimeseries.so COMPACTION_POLICY max:1M:30d;sum:1h:0 | ts-compaction-policy        | max:1M:30d;sum:1h:0
            redistimeseries.so ENCODING UNCOMPRESSED                | ts-encoding                  | uncompressed
            redistimeseries.so CHUNK_TYPE UNCOMPRESSED              | ts-encoding                  | uncompressed
            redistimeseries.so NUM_THREADS 2 CHUNK_SIZE_BYTES 128   | ts-chunk-size-bytes          | 128
            redistimeseries.so IGNORE_MAX_TIME_DIFF 7               | ts-ignore-max-time-diff      | 7
            redistimeseries.so IGNORE_MAX_VAL_DIFF 0.5              | ts-ignore-max-val-diff       | 0.5
            redisbloom.so ERROR_RATE 0.004                          | bf-error-rate                | 0.004
            redisbloom.so INITIAL_SIZE 400                          | bf-initial-size              | 400
            redisbloom.so bf-expansion-factor 4                     | bf-expansion-factor          | 4
            redisbloom.so CF_MAX_EXPANSIONS 16                      | cf-max-expansions            | 16
            redisbloom.so CF_BUCKET_SIZE 4                          | cf-bucket-size               | 4
            redisearch.so NOGC TIMEOUT 600                          | search-timeout               | 600
            redisearch.so WORKERS 4 DEFAULT_DIALECT 2               | search-default-dialect       | 2
            redisearch.so MAXSEARCHRESULTS 10000                    | search-max-search-results    | 10000
            redisearch.so MAXAGGREGATERESULTS 10000                 | search-max-aggregate-results | 10000
            """)
    void anArgumentSetsItsDirective(String line, String directive, String value) throws Exception {
        assertEquals(value, ServerConfig.of(directory, "loadmodule " + line).show(directive));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            loadmodule redistimeseries.so RETENTION_POLICY 1d   | ts-retention-policy
            loadmodule redistimeseries.so COMPACTION_POLICY     | ts-compaction-policy
            loadmodule redistimeseries.so RETENTION 5000        | argument RETENTION
            loadmodule redisbloom.so ERROR_RATE 2               | bf-error-rate
            loadmodule redisearch.so MINSTEMLEN 2               | search-min-stem-len
            loadmodule redisearch.so MAXEXPANSIONS 10           | search-max-prefix-expansions
            loadmodule redisearch.so EXTLOAD /lib/scorer.so     | search-ext-load
            loadmodule rejson.so DEPTH 3                        | argument DEPTH
            search-default-scorer TFIDF                         | Vedette cannot change search-default-scorer
            json.max-document-size 1000                         | Vedette cannot change json.max-document-size
            """)
    void aSettingThatCannotApplyStopsTheStart(String line, String named) {
        String error = assertThrows(FatalConfigException.class, () -> ServerConfig.of(directory, line))
                .text();
        assertTrue(error.contains(named), error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redisearch.so FORK_GC_RUN_INTERVAL 30",
                "redisearch.so _NUMERIC_COMPRESS true",
                "redisearch.so SEARCH_THREADS 8",
                "redisearch.so ON_TIMEOUT FAIL",
                "libsearch.so --reader-threads 8",
                "redistimeseries.so OSS_GLOBAL_PASSWORD hidden",
                "redisgears.so v8-plugin-path hidden"
            })
    void tuningAndOtherModulesGetAWarning(String line) throws Exception {
        List<String> warnings = MissingFeatures.in(ServerConfig.of(directory, "loadmodule " + line));
        assertEquals(1, warnings.size());
        assertFalse(warnings.getFirst().contains("hidden"));
    }

    @Test
    void aDirectiveOverridesAnArgumentInEitherOrder() throws Exception {
        assertEquals(List.of(), MissingFeatures.in(ServerConfig.of(directory, RETENTION)));
        for (String text : List.of("ts-retention-policy 0\n" + RETENTION, RETENTION + "\nts-retention-policy 0")) {
            ServerConfig config = ServerConfig.of(directory, text);
            assertEquals(0, config.getLong("ts-retention-policy"));
            assertTrue(MissingFeatures.in(config).getFirst().contains("overridden by ts-retention-policy"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {RETENTION, "include modules.conf"})
    void aRewrittenFileGivesTheSameValues(String text) throws Exception {
        Files.writeString(directory.resolve("modules.conf"), RETENTION);
        Path file = Files.writeString(directory.resolve("redis.conf"), text);
        ServerConfig config = ServerConfig.parse(file, "", directory, false);
        for (String value : List.of("5000", "0", "7")) {
            assertEquals(value, config.show("ts-retention-policy"));
            ConfigRewriter.rewrite(config, List.of(), false);
            config = ServerConfig.parse(file, "", directory, false);
            assertEquals(value, config.show("ts-retention-policy"));
            config.set(List.of("ts-retention-policy", value.equals("5000") ? "0" : "7"), true, false);
        }
    }

    @Test
    void theLimitsOfSearchResultsApply() {
        try (BundledServer server =
                new BundledServer("loadmodule redisearch.so MAXSEARCHRESULTS 3 MAXAGGREGATERESULTS 4")) {
            server.run("FT.CREATE i SCHEMA n NUMERIC");
            for (int i = 0; i < 6; i++) {
                server.run("HSET d" + i + " n " + i);
            }
            assertEquals(1 + 3, server.run("FT.SEARCH i * NOCONTENT").elements().size());
            assertEquals(
                    1 + 1,
                    server.run("FT.SEARCH i * NOCONTENT LIMIT 2 3").elements().size());
            assertEquals(
                    1 + 4, server.run("FT.AGGREGATE i * LOAD 1 @n").elements().size());
            assertRefused("LIMIT exceeds maximum of 3", server.send("FT.SEARCH i * LIMIT 0 4"));
            assertRefused("OFFSET exceeds maximum of 3", server.send("FT.SEARCH i * LIMIT 4 1"));
            assertRefused("LIMIT exceeds maximum of 4", server.send("FT.AGGREGATE i * LIMIT 0 5"));
        }
    }

    private static void assertRefused(String ending, Reply reply) {
        assertTrue(reply instanceof Reply.Error(String text) && text.endsWith(ending), reply::toString);
    }
}
