package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.node.Refusal;
import dev.vedette.info.InfoFields;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.topology.Group;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupDirectivesTest {
    private static final InfoFields INFO =
            InfoFields.parse("connected_clients:50\r\nused_memory:10000000\r\nused_memory_startup:1000000\r\n");

    private static final Group THREE = Group.NONE.withMembers(Stream.of("a", "b", "c")
            .collect(Collectors.toMap(host -> host, host -> new Group.Member(host + ":2", host + ":1"))));

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "requirepass",
                "masterauth",
                "masteruser",
                "dir",
                "port",
                "bind",
                "tls-cert-file",
                "slave-announce-ip",
                "protected-mode",
                "databases",
                "typo"
            })
    void aGroupDoesNotSetSecretsOrTheDirectivesOfOneHost(String name) {
        assertThrows(Refusal.class, () -> GroupDirectives.check(name));
    }

    private String check(String given, String value, String... own) throws Exception {
        String name = GroupDirectives.check(given);
        ServerConfig next = ServerConfig.of(directory, own).group().preview(Map.of(name, value));
        GroupDirectives.checkValue(name, next, INFO, THREE);
        return GroupDirectives.checkMemory(name, next, INFO, 1);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            write-quorum-member,        no,               yes
            slave-priority,             0,                1
            write-quorum,               3,                off
            min-slaves-to-write,        2,                1
            repl-timeout,               10,               11
            repl-ping-replica-period,   60,               1
            maxclients,                 50,               100
            maxclients,                 4000000000,       100
            maxmemory-clients,          100,              10%
            client-output-buffer-limit, replica 1kb 0 0,  replica 1gb 0 0
            locale-collate,             no-such-locale,   C
            maxmemory,                  3mb,              100mb
            """)
    void aValueThatWouldStopWritesOrFailoversIsRefused(String name, String harmful, String harmless) throws Exception {
        assertThrows(Refusal.class, () -> check(name, harmful));
        assertEquals("", check(name, harmless));
    }

    @Test
    void aLowMemoryLimitNeedsEviction() throws Exception {
        assertTrue(check("maxmemory", "3mb", "maxmemory-policy allkeys-lru").contains("evicted"));
        assertThrows(Refusal.class, () -> check("maxmemory", "1", "maxmemory-policy allkeys-lru"));
        assertThrows(
                Refusal.class,
                () -> check("maxmemory-policy", "noeviction", "maxmemory 3mb", "maxmemory-policy allkeys-lru"));
    }
}
