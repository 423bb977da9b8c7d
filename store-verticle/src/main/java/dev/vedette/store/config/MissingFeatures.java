package dev.vedette.store.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Detects settings that request unsupported features, so that the operator does not rely on them unknowingly. */
@ApiStatus.Internal
public final class MissingFeatures {

    /**
     * One unsupported setting.
     *
     * @param fatal whether ignoring the setting would risk data loss or weaken security
     * @param text a description of the setting and the remedy
     */
    public record Finding(boolean fatal, String text) {}

    private static final String NO_AFFINITY =
            "CPU affinity is not supported: start the server with taskset, or set CPUAffinity= in its systemd unit";
    private static final String NO_MPTCP = "Multipath TCP is not supported: connections use plain TCP";

    /** Directives that prevent startup, because ignoring them would risk data loss or weaken security. */
    private static final Map<String, String> FATAL =
            inOrder("cluster-enabled", "cluster mode is not supported: use replicas and sentinels instead");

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

    /** Returns the unsupported settings in the configuration, fatal ones first. */
    public static List<Finding> in(ServerConfig config) {
        List<Finding> findings = new ArrayList<>();
        FATAL.forEach((name, instead) -> check(config, name, instead, true, findings));
        WARNINGS.forEach((name, instead) -> check(config, name, instead, false, findings));
        for (ConfigLine line : config.moduleLines()) {
            if (!line.words().getFirst().equals("loadmodule")) {
                continue; // a setting of a module
            }
            findings.add(new Finding(
                    false,
                    "Module " + line.words().get(1)
                            + " was not loaded because modules are not supported. Its commands are"
                            + " unavailable; its data is kept, saved and replicated unchanged"));
        }
        for (String name : List.of("shutdown-on-sigterm", "shutdown-on-sigint")) {
            if (config.getString(name).contains("failover")) {
                findings.add(new Finding(
                        false,
                        name + " includes failover, which as in Valkey applies only to cluster mode:"
                                + " run SENTINEL FAILOVER before stopping a master"));
            }
        }
        Path directory = config.getPath("appenddirname");
        if (!config.getBool("appendonly") && hasFiles(directory)) {
            findings.add(new Finding(
                    false,
                    "The append-only file in " + directory
                            + " was not loaded because appendonly is no. To load it, start with appendonly yes"));
        }
        return findings;
    }

    private static void check(ServerConfig config, String name, String instead, boolean fatal, List<Finding> findings) {
        String text = describeIfSet(config, name, instead);
        if (text != null) {
            findings.add(new Finding(fatal, text));
        }
    }

    private static @Nullable String describeIfSet(ServerConfig config, String name, String instead) {
        String value = config.show(name);
        return value == null || value.equals(config.defaultOf(name))
                ? null
                : name + " is " + value + ", but " + instead;
    }

    /** Makes CONFIG SET reject the fatal settings and log a warning for the others. */
    public static void watch(ServerConfig config, System.Logger log) {
        FATAL.forEach((name, instead) ->
                config.onChange(changed -> describeIfSet(changed, name, instead) == null ? null : instead, name));
        WARNINGS.forEach((name, instead) -> config.onChange(
                changed -> {
                    String text = describeIfSet(changed, name, instead);
                    if (text != null) {
                        log.log(System.Logger.Level.WARNING, text + ".");
                    }
                    return null;
                },
                name));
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
