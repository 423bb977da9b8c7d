package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.Rebalancing;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster reconcile}. */
@Command(
        name = "reconcile",
        description =
                "Creates, finishes or extends a cluster until it uses all these servers. Safe to repeat; removes no running node.")
final class ReconcileCommand extends ClusterTool {

    @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "All servers: the members and the empty ones.")
    private List<String> given = List.of();

    @Option(
            names = "--replicas",
            paramLabel = "COUNT",
            description = "Replicas per shard, which determines the number of shards. Default: ${DEFAULT-VALUE}")
    private int replicas = 1;

    @Option(names = "--no-rebalance", description = "Move no slots between shards.")
    private boolean withoutMoves;

    @Option(names = "--rebalance-if-grown", description = "Move slots only if this run adds a shard.")
    private boolean onlyIfGrown;

    @Option(
            names = "--state-file",
            paramLabel = "FILE",
            description =
                    "With --rebalance-if-grown: an empty file that exists while new shards await their slots, so that the next run finishes an interrupted one.")
    private @Nullable Path stateFile;

    @Mixin
    private final Resharding.Options options = new Resharding.Options();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        CredentialOptions.require(
                replicas >= 0 && replicas < given.size(), "--replicas must be between 0 and " + (given.size() - 1));
        CredentialOptions.require(stateFile == null || onlyIfGrown, "--state-file needs --rebalance-if-grown");
        List<Layout> views = new ArrayList<>();
        for (Endpoint address : ConnectionOptions.parse(given)) {
            nodes.await(() -> nodes.info(address).number("loading", 0) == 0
                    ? null
                    : address + " is loading" + ConnectedReplicas.syncProgress(nodes.info(address)));
            views.add(nodes.layout(address));
        }
        Layout cluster = Collections.max(
                views,
                Comparator.comparingInt((Layout view) -> view.members().size())
                        .thenComparingInt(view -> view.self().slots().size()));
        Layout servers = new Layout(views.stream().map(Layout::self).toList());
        requireOneCluster(nodes, cluster, views, servers);
        ServerZones zones = ServerZones.query(nodes, ConnectionOptions.parse(given));
        List<Placement.Group> shards = Completion.plan(servers.members(), replicas, zones);
        Endpoint seed = cluster.self().address();
        Formation.print(shards, out);
        zones.warnOfCluster(shards, nodes.info(seed).text("write_quorum"), out);
        if (options.dryRun) {
            out.println("Dry run: nothing was changed.");
            return 0;
        }
        PendingRebalance pending = new PendingRebalance(stateFile);
        if (!withoutMoves && (!onlyIfGrown || addsShard(cluster, servers, shards))) {
            pending.begin();
        }
        forgetReplaced(nodes, cluster, servers);
        form(nodes, seed, servers, shards, out);
        if (!withoutMoves && pending.isDue()) {
            Resharding resharding = new Resharding(nodes, nodes.layout(seed), options, out, reporters.apply(out));
            resharding.perform(plan(resharding));
            pending.finish();
        } else if (!withoutMoves) {
            out.println(
                    "No shard was added, so no slots move. 'vedette cluster rebalance' gives all shards equal shares.");
        }
        out.println("The cluster has " + Table.count(shards.size(), "shard") + " on "
                + Table.count(views.size(), "node") + ".");
        return 0;
    }

    /** A refusal would promise that nothing was changed, but the servers have joined by now. */
    private static List<Rebalancing.Move> plan(Resharding resharding) throws ToolException {
        try {
            return resharding.plan(resharding.shares(Map.of()), Map.of());
        } catch (ToolException failure) {
            throw ToolException.failed("the servers have joined, but no slot has moved: " + failure.getMessage());
        }
    }

    /** A member without slots is no new shard, because an operator may have emptied it. */
    private static boolean addsShard(Layout cluster, Layout servers, List<Placement.Group> shards) {
        return servers.members().stream()
                .filter(server -> cluster.byId(server.id()) == null)
                .anyMatch(server ->
                        shards.stream().anyMatch(shard -> shard.master().equals(server.address())));
    }

    private static void requireOneCluster(ServerConnections nodes, Layout cluster, List<Layout> views, Layout servers)
            throws ToolException {
        CredentialOptions.require(
                servers.members().stream().map(Member::id).distinct().count() == views.size(),
                "a server is listed twice");
        for (Layout view : views) {
            Member self = view.self();
            if (cluster.byId(self.id()) == null
                    && (view.members().size() > 1
                            || !ServerConnections.keysByDatabase(nodes.info(self.address()))
                                    .isEmpty())) {
                throw ToolException.refused(self
                        + " has keys or belongs to another cluster; run FLUSHALL and CLUSTER RESET on it to reuse it");
            }
        }
        for (Member member : cluster.members()) {
            if (servers.byId(member.id()) == null
                    && member.isMaster()
                    && !(member.isFailed() && member.slots().isEmpty())) {
                throw ToolException.refused(
                        "the master " + member + " (" + member.shortId()
                                + ") is not among the servers; list it, wait for its failover, or remove it with 'vedette cluster shrink'");
            }
        }
    }

    /** A server that has lost its disk returns as a new node at the same address. */
    private static void forgetReplaced(ServerConnections nodes, Layout cluster, Layout servers) throws ToolException {
        for (Member member : cluster.members()) {
            Endpoint address = member.address();
            if (servers.byId(member.id()) == null
                    && servers.members().stream()
                            .map(Member::address)
                            .anyMatch(other ->
                                    other.port() == address.port() && other.ip().equals(address.ip()))) {
                nodes.commit(cluster.self().address(), "CLUSTER", "FORGET", member.id());
            }
        }
    }

    private static void form(
            ServerConnections nodes, Endpoint seed, Layout servers, List<Placement.Group> shards, PrintWriter out)
            throws ToolException {
        List<Endpoint> masters = servers.masters().stream().map(Member::address).toList();
        List<Endpoint> owners = servers.owners().stream().map(Member::address).toList();
        FunctionLibraries libraries = FunctionLibraries.ofNewcomers(nodes, owners.isEmpty() ? masters : owners);
        Formation formation = new Formation(nodes);
        servers.members().forEach(formation::add);
        formation.join(seed);
        for (Placement.Group shard : shards) {
            if (!shard.slots().isEmpty()) {
                nodes.call(shard.master(), ServerConnections.withRanges(shard.slots(), "CLUSTER", "ADDSLOTSRANGE"));
            }
            formation.replicate(
                    shard.master(),
                    shard.replicas().stream().filter(masters::contains).toList());
        }
        for (Placement.Group shard : shards) {
            formation.awaitReady(shard.master(), shard.replicas());
            // An interrupted run may have assigned the slots already.
            libraries.copyTo(nodes, shard.master(), false, out);
        }
        formation.awaitVoters(seed);
    }
}
