package dev.vedette.console.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationTest {

    @ParameterizedTest
    @CsvSource({
        "masterauth, primaryauth",
        "masteruser, primaryuser",
        "replica-priority, slave-priority",
        "slowlog-max-len, commandlog-slow-execution-max-len",
        "slowlog-log-slower-than, commandlog-execution-slower-than",
        "server-cpulist, server_cpulist",
        "busy-reply-threshold, lua-time-limit",
        "hash-max-listpack-value, hash-max-ziplist-value"
    })
    void aSettingWithTwoNamesIsComparedOnce(String name, String alias) {
        assertEquals(Map.of(name, "1"), Configuration.shared(Map.of(name, "1", alias, "1")));
        assertEquals(Map.of(alias, "1"), Configuration.shared(Map.of(alias, "1")));
    }
}
