package dev.vedette.store.family.sharding;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_ASYNC_LOADING;
import static dev.vedette.commands.CommandFlag.SHOWS_DATA;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.sharding.ClusterMode;
import dev.vedette.store.sharding.ClusterState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.topology.local.ToVoter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares CLUSTER, READONLY, READWRITE and ASKING. Outside cluster mode they reply that it is disabled, except for READONLY
 * and READWRITE after CLIENT CAPA REDIRECT.
 */
public final class ClusterCommands {

    private static final String DISABLED = "ERR This instance has cluster support disabled";
    private static final String VARIES = "nondeterministic_output";
    private static final String PER_SLOT = "O(N) for N slots.";
    private static final String PER_NODE = "O(N) for N nodes.";

    private interface Binding {
        Command.Handler of(Handlers in);
    }

    private record Handlers(
            TopologyReplies topology,
            SlotCommands slots,
            SlotStats stats,
            MembershipCommands node,
            ClusterScan scan,
            SlotFlush flush) {}

    /** In a sharded group, the voters would undo these, or could not. */
    private static final Pattern PLACEMENT =
            Pattern.compile("(add|del|flush)slots(range)?|setslot|forget|replicate|reset");

    private final boolean placedByVoters;
    private final List<Command> subcommands = new ArrayList<>();

    private final @Nullable Handlers handlers;

    /** @param cluster null outside cluster mode */
    public ClusterCommands(@Nullable ClusterMode cluster, Dataset dataset, Roles roles) {
        placedByVoters = cluster != null && cluster.state.isShardOfNode();
        handlers = cluster == null
                ? null
                : new Handlers(
                        new TopologyReplies(cluster.state, dataset),
                        new SlotCommands(cluster.state, cluster.changes, cluster.steps),
                        new SlotStats(cluster.state),
                        new MembershipCommands(cluster, dataset, roles),
                        new ClusterScan(cluster.state),
                        new SlotFlush(cluster.heldSlots));
        declareSlotCommands();
        declareMembershipCommands();
        declareTopologyCommands();
        declareVoterCommands();
    }

    /** Returns the commands. {@code more} are further subcommands of CLUSTER. */
    public List<Command> family(List<Command> more) {
        subcommands.addAll(more);
        query("help", "5.0.0", 2, "Describes the subcommands.", _ -> ClusterCommands::help)
                .flags(LOADING);
        subcommands.sort(Comparator.comparing(Command::name));
        return List.of(
                command("cluster", "Inspects and changes the cluster, in cluster mode. See the subcommands.")
                        .since("3.0.0")
                        .group("cluster")
                        .complexity("Depends on the subcommand.")
                        .arity(-2)
                        .sub(subcommands.toArray(Command[]::new)),
                command("clusterscan", "Iterates over the keys of a whole cluster with a cursor.")
                        .since("9.1.0")
                        .group("cluster")
                        .complexity("O(1) per call, O(N) for a full iteration over N keys.")
                        .arity(-2)
                        .flags(CommandFlag.READONLY, CommandFlag.TOUCHES_ARBITRARY_KEYS)
                        .acl(AclCategory.KEYSPACE)
                        .keys(KeySpec.at(1, KeySpec.NOT_KEY))
                        .tips(VARIES, "request_policy:special", "response_policy:special")
                        .runs(inClusterMode(in -> in.scan::run)),
                mode("readonly", "Allows reads from a replica, in cluster mode or after CLIENT CAPA REDIRECT.")
                        .flags(LOADING, STALE)
                        .runs(call -> readFromReplica(call, true)),
                mode("readwrite", "Reverts READONLY.").flags(LOADING, STALE).runs(call -> readFromReplica(call, false)),
                mode("asking", "In cluster mode, lets the next command use a slot that is being imported.")
                        .runs(inClusterMode(_ -> ClusterCommands::asking)));
    }

    private void declareSlotCommands() {
        mutation("addslots", "3.0.0", -3, "Assigns slots to a node.", in -> in.slots::addSlots)
                .complexity(PER_SLOT);
        mutation("addslotsrange", "7.0.0", -4, "Assigns slot ranges to a node.", in -> in.slots::addSlots)
                .complexity(PER_SLOT);
        mutation("delslots", "3.0.0", -3, "Unassigns slots from a node.", in -> in.slots::deleteSlots)
                .complexity(PER_SLOT);
        mutation("delslotsrange", "7.0.0", -4, "Unassigns slot ranges from a node.", in -> in.slots::deleteSlots)
                .complexity(PER_SLOT);
        mutation("flushslots", "3.0.0", 2, "Unassigns all slots from a node.", in -> in.slots::flushSlots);
        subcommands.add(command("flushslot", "Deletes all keys in a slot.")
                .since("9.0.0")
                .group("cluster")
                .complexity("O(N) for N keys.")
                .arity(-3)
                .flags(CommandFlag.WRITE, ADMIN, NO_ASYNC_LOADING)
                .acl(AclCategory.KEYSPACE)
                .runs(inClusterMode(in -> in.flush::run)));
        mutation("setslot", "3.0.0", -4, "Binds a slot to a node.", in -> in.slots::setSlot);
        query("countkeysinslot", "3.0.0", 3, "Counts the keys in a slot.", in -> in.slots::countKeys)
                .flags(SHOWS_DATA, CommandFlag.COUNTS_OWN_DATA);
        query("getkeysinslot", "3.0.0", 4, "Lists keys in a slot.", in -> in.slots::getKeys)
                .flags(SHOWS_DATA, CommandFlag.COUNTS_OWN_DATA)
                .complexity("O(N) for N keys requested.")
                .tips(VARIES);
        query("keyslot", "3.0.0", 3, "Returns the hash slot of a key.", in -> in.slots::keySlot)
                .flags(LOADING)
                .complexity("O(N) for a key of N bytes.");
        query("slot-stats", "8.2.0", -4, "Counts the keys in each of the shard's slots.", in -> in.stats::run)
                .flags(LOADING, SHOWS_DATA, CommandFlag.COUNTS_OWN_DATA)
                .complexity("O(N*log(N)) for N slots.")
                .tips(VARIES, "request_policy:all_shards");
    }

    private void declareMembershipCommands() {
        String bump = "Returns the shard's epoch; only a promotion increments it.";
        mutation("bumpepoch", "3.0.0", 2, bump, in -> in.node::bumpEpoch).tips(VARIES);
        mutation("set-config-epoch", "3.0.0", 3, "Accepted on a new node; has no effect.", in -> in.node::setEpoch);
        mutation("failover", "3.0.0", -2, "Promotes a replica to replace its master.", in -> in.node::failover);
        mutation("forget", "3.0.0", 3, "Removes a node from the cluster.", in -> in.node::forget);
        mutation("meet", "3.0.0", -4, "Adds a node to the cluster.", in -> in.node::meet);
        mutation("replicate", "3.0.0", 3, "Makes a node a replica of another.", in -> in.node::replicate);
        mutation("saveconfig", "3.0.0", 2, "Writes the cluster's state to disk.", in -> in.node::saveConfig);
        query("reset", "3.0.0", -2, "Resets a node's cluster state.", in -> in.node::reset)
                .flags(ADMIN, NOSCRIPT)
                .complexity(PER_NODE);
        query("relay", "7.0.0", 6, "Internal: delivers a pub/sub message from another node.", in -> in.node::relay)
                .flags(ADMIN, NOSCRIPT, LOADING, ALLOW_BUSY);
    }

    private void declareTopologyCommands() {
        String assignment = "Lists the assignment of slots to nodes.";
        String replicas = "Lists the replicas of a master.";
        String reports = "Returns 0, because nodes exchange no failure reports.";
        query("myid", "3.0.0", 2, "Returns the node's ID.", in -> in.node::myId).flags(LOADING);
        view("myshardid", "7.2.0", 2, "Returns the ID of the node's shard.", in -> in.node::myShardId);
        view("info", "3.0.0", 2, "Reports the cluster's state.", in -> in.node::info);
        view("links", "7.0.0", 2, "Lists this node's pub/sub links to other nodes.", in -> in.node::links)
                .complexity(PER_NODE);
        view("nodes", "3.0.0", 2, "Lists all nodes.", in -> in.topology::nodes).complexity(PER_NODE);
        view("shards", "7.0.0", 2, assignment, in -> in.topology::shards).complexity(PER_NODE);
        view("slots", "3.0.0", 2, assignment, in -> in.topology::slots).complexity(PER_NODE);
        view("replicas", "5.0.0", 3, replicas, in -> in.topology::replicas).flags(ADMIN);
        view("slaves", "3.0.0", 3, replicas, in -> in.topology::replicas).flags(ADMIN);
        view("count-failure-reports", "3.0.0", 3, reports, in -> in.node::countFailureReports)
                .flags(ADMIN)
                .complexity("O(N) for N reports.");
    }

    private void declareVoterCommands() {
        String raise = "Finishes an upgrade by enabling the newest rules of the map.";
        String recover = "Promotes the best remaining copy of a shard that has no in-sync copy.";
        ofVoter("discover", 2, "Lists the servers in this node's Hazelcast cluster.", _ -> new ToVoter.Discover());
        ofVoter("raise-feature-level", 2, raise, _ -> new ToVoter.RaiseFeatureLevel());
        query("recover-shard", "7.0.0", -2, recover, in -> in.node::recoverShard)
                .flags(ADMIN, NOSCRIPT, CommandFlag.NO_MULTI)
                .tips(VARIES);
        ofVoter("recover-voters", -2, "Founds new voters after their majority is lost.", ToVoter.RecoverVoters::new);
        ofVoter("voters", 2, "Reports the voters and their leader.", _ -> new ToVoter.Status());
    }

    /** @param request receives true if the command has the option FORCE */
    private void ofVoter(String name, int arity, String summary, Function<Boolean, ToVoter> request) {
        query(name, "7.0.0", arity, summary, in -> call -> in.node.askVoter(call, request))
                .flags(ADMIN, NOSCRIPT, CommandFlag.NO_MULTI)
                .tips(VARIES);
    }

    /** Lists each subcommand with its summary. */
    private static void help(Call call) {
        Help.write(
                call.out(),
                "cluster",
                Objects.requireNonNull(call.command().parent()).subcommands().values().stream()
                        .filter(subcommand -> !subcommand.name().equals("help"))
                        .flatMap(subcommand ->
                                Stream.of(subcommand.name().toUpperCase(Locale.ROOT), "    " + subcommand.summary()))
                        .toArray(String[]::new));
    }

    private static Command mode(String name, String summary) {
        Command mode = command(name, summary).since("3.0.0").group("cluster");
        return mode.arity(1).flags(FAST).acl(AclCategory.CONNECTION);
    }

    private void readFromReplica(Call call, boolean on) {
        if (handlers != null || call.session().options.has(Flag.FOLLOWS_REDIRECTS)) {
            call.session().options.set(Flag.READS_FROM_REPLICA, on);
            call.out().ok();
        } else {
            call.fail(DISABLED);
        }
    }

    private static void asking(Call call) {
        call.session().options.beginAsking(call.inTransaction());
        call.out().ok();
    }

    private Command.Handler inClusterMode(Binding handler) {
        return handlers == null ? call -> call.fail(DISABLED) : handler.of(handlers);
    }

    /** Declares a subcommand, and returns it for further settings. */
    private Command query(String name, String since, int arity, String summary, Binding handler) {
        subcommands.add(command(name, summary).since(since).group("cluster").arity(arity));
        return subcommands
                .getLast()
                .flags(STALE)
                .runs(
                        placedByVoters && PLACEMENT.matcher(name).matches()
                                ? call -> call.fail(ClusterState.PLACED_BY_VOTERS)
                                : inClusterMode(handler));
    }

    /** Declares a query about the map, which is available while the data loads. */
    private Command view(String name, String since, int arity, String summary, Binding handler) {
        return query(name, since, arity, summary, handler).flags(LOADING).tips(VARIES);
    }

    private Command mutation(String name, String since, int arity, String summary, Binding handler) {
        return query(name, since, arity, summary, handler).flags(ADMIN, NO_ASYNC_LOADING);
    }
}
