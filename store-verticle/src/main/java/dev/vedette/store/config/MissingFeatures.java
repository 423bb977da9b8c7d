package dev.vedette.store.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Detects settings that request unsupported features, so that the operator does not rely on them unknowingly. */
@ApiStatus.Internal
public final class MissingFeatures {

    private static final String NO_AFFINITY =
            "CPU affinity is not supported: start the server with taskset, or set CPUAffinity= in its systemd unit";
    private static final String NO_MPTCP = "Multipath TCP is not supported: connections use plain TCP";

    /**
     * Directives that cause a warning when set to a non-default value, each with the actual behavior and the remedy.
     */
    private static final Map<String, String> WARNINGS = inOrder(
            "server_cpulist",
            NO_AFFINITY,
            "bio_cpulist",
            NO_AFFINITY,
            "bgsave_cpulist",
            NO_AFFINITY,
            "aof_rewrite_cpulist",
            NO_AFFINITY,
            "socket-mark-id",
            "socket marking is not supported: mark packets in the firewall by port, user or cgroup",
            "mptcp",
            NO_MPTCP,
            "repl-mptcp",
            NO_MPTCP,
            "hash-seed",
            "SCAN cursors are valid only on the server that returned them: restart a scan after a failover",
            "hide-user-data-from-log",
            "errors about loading or replicating a key still name it: restrict access to the log",
            "aof-load-corrupt-tail-max-size",
            "a corrupt AOF is never truncated automatically: it stops startup until it is repaired",
            "rdb-version-check",
            "RDB files of unknown versions are rejected: save the file with an older server",
            "rdma-port",
            "RDMA is not supported: connect clients to the TCP port");

    private MissingFeatures() {}

    private static Map<String, String> inOrder(String... namesAndTexts) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            texts.put(namesAndTexts[i], namesAndTexts[i + 1]);
        }
        return texts;
    }

    /** Describes each unsupported setting in the configuration, with its remedy. */
    public static List<String> in(ServerConfig config) {
        List<String> findings = new ArrayList<>();
        WARNINGS.keySet().forEach(name -> warnIfSet(config, name, findings::add));
        for (ConfigLine line : config.moduleLines()) {
            if (!line.words().getFirst().equals("loadmodule")) {
                continue; // a setting of a module
            }
            String path = line.words().get(1);
            if (!InstalledExtensions.replace(path)) {
                findings.add("Module " + path + " was not loaded because Vedette cannot load modules. Its"
                        + " commands are unavailable; its keys are kept, saved and replicated unchanged");
            }
            findings.addAll(ModuleSettings.warnings(config, line));
        }
        for (String name : List.of("shutdown-on-sigterm", "shutdown-on-sigint")) {
            if (config.getString(name).contains("failover")) {
                findings.add(name + " includes failover, which is not supported:"
                        + " run SENTINEL FAILOVER or CLUSTER FAILOVER before stopping a master");
            }
        }
        Path directory = config.getPath("appenddirname");
        if (!config.getBool("appendonly") && hasFiles(directory)) {
            findings.add("The append-only file in " + directory
                    + " was not loaded because appendonly is no. To load it, start with appendonly yes");
        }
        return findings;
    }

    private static void warnIfSet(ServerConfig config, String name, Consumer<String> warn) {
        String value = config.show(name);
        if (value != null && !value.equals(config.defaultOf(name))) {
            warn.accept(name + " is " + value + ", but " + WARNINGS.get(name));
        }
    }

    /** Makes CONFIG SET log a warning for each unsupported setting. */
    public static void watch(ServerConfig config, System.Logger log) {
        for (String name : WARNINGS.keySet()) {
            config.afterChange(
                    () -> warnIfSet(config, name, text -> log.log(System.Logger.Level.WARNING, text + ".")), name);
        }
    }

    private static boolean hasFiles(Path directory) {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            return files.iterator().hasNext();
        } catch (IOException unreadable) {
            return true;
        }
    }
}
