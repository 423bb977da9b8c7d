package dev.vedette.launcher;

import dev.vedette.forward.ForwarderOptions;
import dev.vedette.net.HostPort;
import dev.vedette.node.NodeOptions;
import dev.vedette.node.Peers;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.SecretFile;
import dev.vedette.topology.Sharding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The flags of {@code vedette node} itself. {@link NodeMain} runs the command. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        versionProvider = VedetteMain.Versions.class,
        sortOptions = false,
        customSynopsis = "vedette node [redis.conf] --peers HOSTS [OPTIONS] [--DIRECTIVE VALUE]...",
        header = "Runs one host of a highly available group.",
        description = {
            "",
            "One process holds a server, a sentinel, the console, and a port that leads to the current master. Run it on each of three hosts:",
            "",
            "  vedette node --dir DIR --bind 10.0.0.1 --peers 10.0.0.1,10.0.0.2,10.0.0.3 \\",
            "    --cluster-secret-file FILE --requirepass-file FILE",
            ""
        },
        footer = {
            "",
            "Every other argument is that of vedette-server, such as --dir, --bind, --requirepass or --cluster-secret-file."
                    + " A new group has a write quorum and fsyncs each write, whatever its hosts' files say. To lower that, give all founders"
                    + " a flag such as --appendfsync everysec, or use 'vedette group set'.",
            "",
            "Each flag of vedette-console is available with a prefix, such as --console-host or --console-port."
                    + " --console-anonymous makes every visitor an administrator, despite a password.",
            "",
            "See also: vedette status --help, vedette group --help."
        })
final class NodeFlags {

    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--peers",
            required = true,
            split = ",",
            paramLabel = "HOST",
            description = "To found a group, all its hosts. To join one, any of its members. All use the same ports.")
    List<String> peers = List.of();

    @Option(
            names = "--shards",
            paramLabel = "N",
            description =
                    "Found a Redis Cluster with N shards, each with three copies. Later, 'vedette group set shards' changes the number.")
    @Nullable
    String shards;

    @Option(
            names = "--standby-of",
            split = ",",
            paramLabel = "HOST",
            description =
                    "Found a standby, which follows the group on these hosts. Give both groups the same cluster secret. A host"
                            + " may have its :PORT for sentinels.")
    List<String> standbyOf = List.of();

    @Option(
            names = "--witness",
            description =
                    "Store no data, and only vote. Two servers and a witness replicate asynchronously, so a failover can lose writes.")
    boolean witness;

    @Option(
            names = "--master-port",
            paramLabel = "PORT",
            description = "Port that leads to the master; 0 for none. Default: ${DEFAULT-VALUE}")
    int masterPort = ForwarderOptions.DEFAULT_PORT;

    @Option(
            names = "--master-wait-milliseconds",
            paramLabel = "MS",
            description = "How long a new connection there waits for a master. Default: ${DEFAULT-VALUE}")
    long masterWaitMillis = ForwarderOptions.DEFAULT_WAIT_MILLIS;

    @Option(
            names = "--sentinel-port",
            paramLabel = "PORT",
            description = "The sentinels' port. Default: ${DEFAULT-VALUE}")
    int sentinelPort = SentinelConfig.DEFAULT_PORT;

    @Option(
            names = "--master-name",
            paramLabel = "NAME",
            description = "The master's name for Sentinel clients. Default: ${DEFAULT-VALUE}")
    String masterName = "mymaster";

    @Option(
            names = "--down-after-milliseconds",
            paramLabel = "MS",
            converter = MillisOrAuto.class,
            description =
                    "How long a master may be unresponsive before a failover. With 'auto', a master whose process has ended is"
                            + " replaced at once, a lost host after about half a second, and a master that cannot serve after"
                            + " 5000. Default: the last value, at first 'auto'.")
    @Nullable
    Long downAfterMillis;

    static final class MillisOrAuto implements picocli.CommandLine.ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return text.equals("auto") ? NodeOptions.AUTO : Long.parseLong(text);
        }
    }

    @Option(
            names = "--requirepass-file",
            paramLabel = "FILE",
            description =
                    "File whose first line is the value of requirepass. It overrides that directive, and is not copied to any file.")
    @Nullable
    Path requirepassFile;

    @Option(
            names = "--instance-id",
            paramLabel = "ID",
            description =
                    "Identifies this instance of the host, such as a pod's UID. If another instance was removed from the group,"
                            + " the node moves the files in its dir to a subdirectory, and joins again.")
    @Nullable
    String instanceId;

    @Option(names = "--no-console", description = "Do not serve the web console.")
    boolean noConsole;

    /** Returns the password of {@code --requirepass-file} with one byte per char, or null without that flag. */
    @Nullable
    String password(System.Logger log) throws IOException {
        if (requirepassFile == null) {
            return null;
        }
        String password = SecretFile.password(requirepassFile);
        String flaw = SecretFile.flaw(password, requirepassFile);
        if (password.isEmpty()) {
            throw new IOException("--requirepass-file " + requirepassFile + " has no password on its first line.");
        } else if (flaw != null) {
            log.log(System.Logger.Level.WARNING, "WARNING: " + flaw + ".");
        }
        return ByteText.encode(password);
    }

    /** Validates the flags. The exception's message is for the operator. */
    NodeOptions options(List<String> bindAddresses, Set<String> flagged) throws IOException {
        if (masterPort < 0 || sentinelPort < 1 || Math.max(masterPort, sentinelPort) > PORT_MAX) {
            throw new IOException("--master-port and --sentinel-port must be port numbers.");
        } else if (masterWaitMillis <= 0
                || downAfterMillis != null && downAfterMillis <= 0 && downAfterMillis != NodeOptions.AUTO) {
            throw new IOException("--master-wait-milliseconds and --down-after-milliseconds must be positive.");
        } else if (!masterName.matches("[\\w.-]+")) {
            throw new IOException("--master-name may have only letters, digits, dots, hyphens and underscores.");
        }
        try {
            Optional.ofNullable(shards).ifPresent(Sharding::parseCount);
        } catch (IllegalArgumentException invalid) {
            throw new IOException("Invalid --shards. " + invalid.getMessage() + ".", invalid);
        }
        return new NodeOptions(
                Peers.of(peers, bindAddresses),
                shards,
                standbyAddresses(),
                witness,
                masterName,
                sentinelPort,
                masterPort,
                masterWaitMillis,
                downAfterMillis,
                instanceId,
                flagged);
    }

    private @Nullable String standbyAddresses() throws IOException {
        SortedSet<String> addresses = new TreeSet<>();
        for (String host : standbyOf) {
            HostPort address =
                    HostPort.parseOrNull(host.contains(":") && !HostPort.isIp(host) ? host : host + ":" + sentinelPort);
            if (address == null || !address.host().matches("[\\w.:-]+")) {
                throw new IOException("'" + host + "' in --standby-of is not HOST or HOST:PORT.");
            }
            addresses.add(address.toString());
        }
        return addresses.isEmpty() ? null : String.join(",", addresses);
    }
}
