package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.ToolProcess;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Finds unused servers through their Hazelcast cluster: by joining it for a moment, or by querying one of them. */
final class ServerDiscovery {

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
        List<Endpoint> servers() throws ToolException;
    }

    /** Joins the Hazelcast cluster, and returns its cluster-mode servers that are alone and own no slots. */
    List<Endpoint> find(ServerConnections nodes, System.Logger log) throws ToolException {
        ToolProcess.MemberFiles files =
                new ToolProcess.MemberFiles(Objects.requireNonNull(config), secret, certificate, key, authorities);
        try (ToolProcess.Members members = ToolProcess.get().join(files, log)) {
            return unused(
                    nodes,
                    () -> members.list().stream()
                            .flatMap(member -> parse(member.announced(), member.host()))
                            .toList());
        } catch (IOException failure) {
            throw ToolException.failed(String.valueOf(failure.getMessage()));
        }
    }

    /** Like {@link #find}, through a server. Returns only that server if it has no Hazelcast cluster. */
    List<Endpoint> findThrough(ServerConnections nodes, Endpoint seed) throws ToolException {
        nodes.layout(seed);
        Directory directory = () -> nodes.text(seed, "CLUSTER", "DISCOVER")
                .lines()
                .flatMap(line -> parse(line.trim(), seed.host()))
                .toList();
        return expected <= 1 && directory.servers().size() <= 1 ? List.of(seed) : unused(nodes, directory);
    }

    private List<Endpoint> unused(ServerConnections nodes, Directory directory) throws ToolException {
        Set<Endpoint> found = new TreeSet<>(Comparator.comparing(Endpoint::host).thenComparingInt(Endpoint::port));
        nodes.await(() -> {
            for (Endpoint server : directory.servers()) {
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

    /** Parses {@code host:port}, where the host may be empty. Returns nothing for any other text. */
    private static Stream<Endpoint> parse(String node, String defaultHost) {
        return Stream.ofNullable(HostPort.parseOrNull(node))
                .filter(address -> address.port() > 0)
                .map(address -> Endpoint.of(address.host().isEmpty() ? defaultHost : address.host(), address.port()));
    }
}
