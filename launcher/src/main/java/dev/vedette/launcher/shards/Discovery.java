package dev.vedette.launcher.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.launcher.backup.ToolException;
import dev.vedette.launcher.cluster.ClusterFile;
import dev.vedette.launcher.cluster.ClusterKeys;
import dev.vedette.launcher.cluster.ClusterMember;
import dev.vedette.launcher.config.ClusterKeyFile;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.syntax.BytePath;
import dev.vedette.wire.bus.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Finds unused servers through their Hazelcast cluster: by joining it for a moment, or by querying one of them. */
final class Discovery {

    @Option(
            names = "--cluster-config",
            paramLabel = "FILE",
            description =
                    "Use the empty cluster-mode servers of this Hazelcast cluster. Pass the same file as to them.")
    private @Nullable Path config;

    @Option(
            names = "--expect",
            paramLabel = "COUNT",
            description = "When finding servers through Hazelcast, wait until there are this many.")
    private int expected;

    @Option(names = "--cluster-secret-file", paramLabel = "FILE", description = "The members' shared secret.")
    private @Nullable Path secret;

    @Option(names = "--cluster-cert-file", paramLabel = "FILE", description = "Certificate for TLS between members.")
    private @Nullable Path certificate;

    @Option(names = "--cluster-key-file", paramLabel = "FILE", description = "Private key of that certificate.")
    private @Nullable Path key;

    @Option(names = "--cluster-ca-cert-file", paramLabel = "FILE", description = "CA certificates of the members.")
    private @Nullable Path authorities;

    boolean isWanted() {
        return config != null;
    }

    /** Lists the servers of the Hazelcast cluster. */
    @FunctionalInterface
    private interface Directory {
        List<Address> servers() throws ToolException;
    }

    /** Joins the Hazelcast cluster, and returns its cluster-mode servers that are alone and own no slots. */
    List<Address> find(Nodes nodes, System.Logger log) throws ToolException {
        ClusterMember member = join(log);
        try {
            return unused(nodes, () -> servers(member));
        } finally {
            member.leave().otherwiseEmpty().await();
        }
    }

    /** Like {@link #find}, through a server. Returns only that server if it has no Hazelcast cluster. */
    List<Address> findThrough(Nodes nodes, Address seed) throws ToolException {
        nodes.layout(seed);
        Directory directory = () -> nodes.text(seed, "CLUSTER", "DISCOVER")
                .lines()
                .flatMap(line -> parse(line.trim(), seed.host()))
                .toList();
        return expected <= 1 && directory.servers().size() <= 1 ? List.of(seed) : unused(nodes, directory);
    }

    private List<Address> unused(Nodes nodes, Directory directory) throws ToolException {
        Set<Address> found = new TreeSet<>(Comparator.comparing(Address::host).thenComparingInt(Address::port));
        nodes.await(() -> {
            for (Address server : directory.servers()) {
                if (nodes.isInClusterMode(server) && isUnused(nodes.layout(server))) {
                    found.add(server);
                }
            }
            int wanted = Math.max(1, expected);
            return found.size() >= wanted
                    ? null
                    : "found " + found.size() + " of " + wanted + " unused cluster-mode servers through Hazelcast";
        });
        return List.copyOf(found);
    }

    private static boolean isUnused(Layout layout) {
        return layout.members().size() == 1 && layout.self().slots().isEmpty();
    }

    private ClusterMember join(System.Logger log) throws ToolException {
        Map<ClusterKeyFile, String> keys = new EnumMap<>(ClusterKeyFile.class);
        BiConsumer<ClusterKeyFile, @Nullable Path> add = (which, path) -> {
            if (path != null) {
                keys.put(which, BytePath.text(path));
            }
        };
        add.accept(ClusterKeyFile.SECRET, secret);
        add.accept(ClusterKeyFile.CERTIFICATE, certificate);
        add.accept(ClusterKeyFile.KEY, key);
        add.accept(ClusterKeyFile.AUTHORITIES, authorities);
        try {
            ClusterFile file =
                    ClusterFile.read(Objects.requireNonNull(config)).with(ClusterKeys.read(keys, System.getenv()));
            return ClusterMember.join(file, NodeVertx.options(1), "", log)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (IOException invalid) {
            throw ToolException.failed(String.valueOf(invalid.getMessage()));
        } catch (CompletionException failure) {
            throw ToolException.failed("cannot join the Hazelcast cluster: " + failure.getCause());
        }
    }

    private static List<Address> servers(ClusterMember self) {
        List<Address> servers = new ArrayList<>();
        for (com.hazelcast.cluster.Member member : self.hazelcast().getCluster().getMembers()) {
            String node = Objects.requireNonNullElse(member.getAttribute(NodeStatus.MEMBER_ATTRIBUTE), "");
            parse(node, member.getAddress().getHost()).forEach(servers::add);
        }
        return servers;
    }

    /** Parses {@code host:port}, where the host may be empty. Returns nothing for any other text. */
    private static Stream<Address> parse(String node, String defaultHost) {
        int colon = node.lastIndexOf(':');
        int port = (int) InfoFields.whole(node.substring(colon + 1), 0);
        return colon < 0 || port <= 0
                ? Stream.empty()
                : Stream.of(new Address(colon == 0 ? defaultHost : node.substring(0, colon), port));
    }
}
