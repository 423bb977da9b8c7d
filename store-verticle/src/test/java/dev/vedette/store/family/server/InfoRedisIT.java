package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryServer;
import dev.vedette.testkit.RealRedis;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** INFO has the sections and fields of a real redis-server's, in the same order. */
class InfoRedisIT {

    /** Fields that Redis 7.0 without modules lacks. */
    private static final Set<String> OURS = Set.of(
            "module",
            "server_name",
            "vedette_version",
            "vertx_version",
            "java_version",
            "warm_up",
            "started_empty",
            "aof_write_overdue",
            "mem_replication_retained",
            "mem_large_values",
            "mem_search_indexes",
            "mem_search_total",
            "search_failed_indexes",
            "loading_indexes",
            "maxmemory_effective",
            "process_memory_limit",
            "jvm_heap_used",
            "jvm_heap_committed",
            "jvm_heap_max",
            "jvm_gc_pauses",
            "jvm_gc_pause_seconds",
            "slowlog_length",
            "slowlog_last_id",
            "slowlog_last_usec");

    @TempDir
    Path folder;

    @Test
    void hasTheSameFieldsInTheSameOrder() throws Exception {
        MemoryServer ours = new MemoryServer();
        try (RealRedis redis = RealRedis.start(folder)) {
            Set<String> newer = new HashSet<>();
            ServerFacts.newer().forEach(server -> newer.addAll(server.infoFields()));
            newer.removeAll(ServerFacts.query(redis::command).infoFields());
            for (String section : List.of("everything", "all", "default", "server", "stats", "modules")) {
                assertEquals(
                        fields(redis.command("INFO", section), Set.of()),
                        fields(Objects.requireNonNull(ours.client().command("INFO", section)), newer),
                        section);
            }
        }
    }

    @Test
    void hasTheSameFieldsOnAReplicaWithoutItsMaster() throws Exception {
        MemoryServer ours = new MemoryServer();
        ours.store.dataset.replication.follow("127.0.0.1", 1, 0);
        try (RealRedis redis = RealRedis.start(folder, "--replicaof", "127.0.0.1", "1")) {
            assertEquals(
                    fields(redis.command("INFO", "replication"), Set.of()),
                    fields(Objects.requireNonNull(ours.client().command("INFO", "replication")), Set.of()));
        }
    }

    /**
     * Returns the names of fields and sections, without per-command statistics, because the servers ran different
     * commands.
     */
    private static String fields(Reply info, Set<String> newer) {
        return Objects.requireNonNull(info.text())
                .lines()
                .map(line -> line.contains(":") ? line.substring(0, line.indexOf(':')) : line)
                .filter(name -> !OURS.contains(name) && !newer.contains(name))
                .filter(name -> !name.startsWith("cmdstat_") && !name.startsWith("latency_percentiles_usec_"))
                .collect(Collectors.joining("\n"));
    }
}
