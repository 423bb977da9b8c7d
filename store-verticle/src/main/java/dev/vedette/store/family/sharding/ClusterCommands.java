package dev.vedette.store.family.sharding;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_ASYNC_LOADING;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.sharding.ClusterMode;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.topology.local.ToVoter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiConsumer;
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

    private record Handlers(
            TopologyReplies topology,
            SlotCommands slots,
            SlotStats stats,
            MembershipCommands node,
            VoterCommands voter) {}

    private final @Nullable Handlers handlers;

    /** @param cluster null outside cluster mode */
    public ClusterCommands(@Nullable ClusterMode cluster, Dataset dataset) {
        handlers = cluster == null
                ? null
                : new Handlers(
                        new TopologyReplies(cluster.state, dataset),
                        new SlotCommands(cluster.state, cluster.changes, cluster.moves),
                        new SlotStats(cluster.state),
                        new MembershipCommands(cluster, dataset),
                        new VoterCommands(cluster));
    }

    /** Returns the commands. {@code more} are further subcommands of CLUSTER. */
    public List<Command> family(List<Command> more) {
        List<Command> subcommands = new ArrayList<>(subcommands());
        subcommands.addAll(voterSubcommands());
        subcommands.addAll(more);
        subcommands.add(query("help", "5.0.0", 2, "Describes the subcommands.", (in, call) -> help(call), LOADING));
        subcommands.sort(Comparator.comparing(Command::name));
        return List.of(
                command("cluster", "Inspects and changes the cluster, in cluster mode. See the subcommands.")
                        .since("3.0.0")
                        .group("cluster")
                        .complexity("Depends on the subcommand.")
                        .arity(-2)
                        .sub(subcommands.toArray(Command[]::new)),
                mode(
                                "readonly",
                                "Allows reads from a replica, in cluster mode or after CLIENT CAPA REDIRECT.",
                                LOADING,
                                STALE,
                                FAST)
                        .runs(call -> readFromReplica(call, true)),
                mode("readwrite", "Reverts READONLY.", LOADING, STALE, FAST).runs(call -> readFromReplica(call, false)),
                mode("asking", "In cluster mode, lets the next command use a slot that is being imported.", FAST)
                        .runs(inClusterMode((in, call) -> asking(call))));
    }

    private List<Command> subcommands() {
        return List.of(
                query(
                                "slot-stats",
                                "8.2.0",
                                -4,
                                "Counts the keys in each of the shard's slots.",
                                (in, call) -> in.stats.run(call),
                                LOADING)
                        .complexity("O(N*log(N)) for N slots.")
                        .tips(VARIES, "request_policy:all_shards"),
                mutation(
                                "addslots",
                                "3.0.0",
                                -3,
                                "Assigns slots to a node.",
                                (in, call) -> in.slots.addSlots(call, false))
                        .complexity(PER_SLOT),
                mutation(
                                "addslotsrange",
                                "7.0.0",
                                -4,
                                "Assigns slot ranges to a node.",
                                (in, call) -> in.slots.addSlots(call, true))
                        .complexity(PER_SLOT),
                mutation(
                                "bumpepoch",
                                "3.0.0",
                                2,
                                "Returns the shard's epoch; only a promotion increments it.",
                                (in, call) -> in.node.bumpEpoch(call))
                        .tips(VARIES),
                query(
                                "count-failure-reports",
                                "3.0.0",
                                3,
                                "Returns 0, because nodes exchange no failure reports.",
                                (in, call) -> in.node.countFailureReports(call),
                                ADMIN,
                                LOADING)
                        .complexity("O(N) for N reports.")
                        .tips(VARIES),
                query(
                        "countkeysinslot",
                        "3.0.0",
                        3,
                        "Counts the keys in a slot.",
                        (in, call) -> in.slots.countKeys(call)),
                mutation(
                                "delslots",
                                "3.0.0",
                                -3,
                                "Unassigns slots from a node.",
                                (in, call) -> in.slots.deleteSlots(call, false))
                        .complexity(PER_SLOT),
                mutation(
                                "delslotsrange",
                                "7.0.0",
                                -4,
                                "Unassigns slot ranges from a node.",
                                (in, call) -> in.slots.deleteSlots(call, true))
                        .complexity(PER_SLOT),
                mutation(
                        "failover",
                        "3.0.0",
                        -2,
                        "Promotes a replica to replace its master.",
                        (in, call) -> in.node.failover(call)),
                mutation(
                        "flushslots",
                        "3.0.0",
                        2,
                        "Unassigns all slots from a node.",
                        (in, call) -> in.slots.flushSlots(call)),
                mutation("forget", "3.0.0", 3, "Removes a node from the cluster.", (in, call) -> in.node.forget(call)),
                query("getkeysinslot", "3.0.0", 4, "Lists keys in a slot.", (in, call) -> in.slots.getKeys(call))
                        .complexity("O(N) for N keys requested.")
                        .tips(VARIES),
                query("info", "3.0.0", 2, "Reports the cluster's state.", (in, call) -> in.node.info(call), LOADING)
                        .tips(VARIES),
                query(
                                "keyslot",
                                "3.0.0",
                                3,
                                "Returns the hash slot of a key.",
                                (in, call) -> in.slots.keySlot(call),
                                LOADING)
                        .complexity("O(N) for a key of N bytes."),
                query(
                                "links",
                                "7.0.0",
                                2,
                                "Lists this node's pub/sub links to other nodes.",
                                (in, call) -> in.node.links(call),
                                LOADING)
                        .complexity("O(N) for N nodes.")
                        .tips(VARIES),
                mutation("meet", "3.0.0", -4, "Adds a node to the cluster.", (in, call) -> in.node.meet(call)),
                query("myid", "3.0.0", 2, "Returns the node's ID.", (in, call) -> in.node.myId(call), LOADING),
                query("nodes", "3.0.0", 2, "Lists all nodes.", (in, call) -> in.topology.nodes(call), LOADING)
                        .complexity("O(N) for N nodes.")
                        .tips(VARIES),
                query(
                                "replicas",
                                "5.0.0",
                                3,
                                "Lists the replicas of a master.",
                                (in, call) -> in.topology.replicas(call),
                                ADMIN,
                                LOADING)
                        .tips(VARIES),
                mutation(
                        "replicate",
                        "3.0.0",
                        3,
                        "Makes a node a replica of another.",
                        (in, call) -> in.node.replicate(call)),
                query(
                                "reset",
                                "3.0.0",
                                -2,
                                "Resets a node's cluster state.",
                                (in, call) -> in.node.reset(call),
                                ADMIN,
                                NOSCRIPT)
                        .complexity("O(N) for N nodes."),
                mutation(
                        "saveconfig",
                        "3.0.0",
                        2,
                        "Writes the cluster's state to disk.",
                        (in, call) -> in.node.saveConfig(call)),
                mutation(
                        "set-config-epoch",
                        "3.0.0",
                        3,
                        "Accepted on a new node; has no effect.",
                        (in, call) -> in.node.setConfigEpoch(call)),
                mutation("setslot", "3.0.0", -4, "Binds a slot to a node.", (in, call) -> in.slots.setSlot(call)),
                query(
                                "shards",
                                "7.0.0",
                                2,
                                "Lists the assignment of slots to nodes.",
                                (in, call) -> in.topology.shards(call),
                                LOADING)
                        .complexity("O(N) for N nodes.")
                        .tips(VARIES),
                query(
                                "slaves",
                                "3.0.0",
                                3,
                                "Lists the replicas of a master.",
                                (in, call) -> in.topology.replicas(call),
                                ADMIN,
                                LOADING)
                        .tips(VARIES),
                query(
                                "slots",
                                "3.0.0",
                                2,
                                "Lists the assignment of slots to nodes.",
                                (in, call) -> in.topology.slots(call),
                                LOADING)
                        .complexity("O(N) for N nodes.")
                        .tips(VARIES),
                query(
                                "myshardid",
                                "7.2.0",
                                2,
                                "Returns the ID of the node's shard.",
                                (in, call) -> in.node.myShardId(call),
                                LOADING)
                        .tips(VARIES),
                query(
                        "relay",
                        "7.0.0",
                        6,
                        "Internal: delivers a pub/sub message from another node.",
                        (in, call) -> in.node.relay(call),
                        ADMIN,
                        NOSCRIPT,
                        LOADING,
                        ALLOW_BUSY));
    }

    private List<Command> voterSubcommands() {
        return List.of(
                ofVoter(
                        "discover",
                        2,
                        "Lists the servers in this node's Hazelcast cluster.",
                        (in, call) -> in.voter.ask(call, new ToVoter.Discover())),
                ofVoter(
                        "raise-feature-level",
                        2,
                        "Finishes an upgrade by enabling the newest rules of the map.",
                        (in, call) -> in.node.askVoter(call, new ToVoter.RaiseFeatureLevel())),
                ofVoter(
                        "recover-shard",
                        -2,
                        "Promotes the best remaining copy of a shard that has no in-sync copy.",
                        (in, call) -> in.voter.recover(call, ToVoter.RecoverShard::new)),
                ofVoter(
                        "recover-voters",
                        -2,
                        "Founds new voters after their majority is lost.",
                        (in, call) -> in.voter.recover(call, ToVoter.RecoverVoters::new)),
                ofVoter(
                        "voters",
                        2,
                        "Reports the voters and their leader.",
                        (in, call) -> in.voter.ask(call, new ToVoter.Status())));
    }

    private Command ofVoter(String name, int arity, String summary, BiConsumer<Handlers, Call> handler) {
        return query(name, "7.0.0", arity, summary, handler, ADMIN, NOSCRIPT, CommandFlag.NO_MULTI)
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

    private static Command mode(String name, String summary, CommandFlag... flags) {
        return command(name, summary)
                .since("3.0.0")
                .group("cluster")
                .arity(1)
                .flags(flags)
                .acl(AclCategory.CONNECTION);
    }

    private void readFromReplica(Call call, boolean on) {
        if (handlers != null || call.session().options.followsRedirects) {
            call.session().options.readsFromReplica = on;
            call.out().ok();
        } else {
            call.fail(DISABLED);
        }
    }

    private static void asking(Call call) {
        call.session().options.askingCommands = call.inTransaction() ? 1 : 2;
        call.out().ok();
    }

    private Command.Handler inClusterMode(BiConsumer<Handlers, Call> handler) {
        Handlers present = handlers;
        return present == null ? call -> call.fail(DISABLED) : call -> handler.accept(present, call);
    }

    private Command query(
            String name,
            String since,
            int arity,
            String summary,
            BiConsumer<Handlers, Call> handler,
            CommandFlag... more) {
        return command(name, summary)
                .since(since)
                .group("cluster")
                .arity(arity)
                .flags(STALE)
                .flags(more)
                .runs(inClusterMode(handler));
    }

    private Command mutation(String name, String since, int arity, String summary, BiConsumer<Handlers, Call> handler) {
        return query(name, since, arity, summary, handler, ADMIN, NO_ASYNC_LOADING);
    }
}
