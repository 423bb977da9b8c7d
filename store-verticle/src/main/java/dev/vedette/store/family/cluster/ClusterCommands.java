package dev.vedette.store.family.cluster;

import static dev.vedette.commands.CommandFlag.ADMIN;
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
import java.util.List;

/**
 * CLUSTER, READONLY, READWRITE and ASKING. They reply that cluster mode is disabled, except for READONLY and READWRITE after
 * CLIENT CAPA REDIRECT.
 *  They are declared because tools,
 * ACL rules and client libraries refer to them.
 */
public final class ClusterCommands {

    private static final String DISABLED = "ERR This instance has cluster support disabled";
    private static final String VARIES = "nondeterministic_output";
    private static final String PER_SLOT = "O(N) for N slots.";
    private static final String PER_RANGE = "O(N) for N slots.";

    public static final List<Command> FAMILY = List.of(
            command("cluster", "Not supported: every subcommand replies that cluster mode is disabled.")
                    .since("3.0.0")
                    .group("cluster")
                    .complexity("Depends on the subcommand.")
                    .arity(-2)
                    .sub(
                            mutation("addslots", "3.0.0", -3, "Assigns slots to a node.")
                                    .complexity(PER_SLOT),
                            mutation("addslotsrange", "7.0.0", -4, "Assigns slot ranges to a node.")
                                    .complexity(PER_RANGE),
                            mutation("bumpepoch", "3.0.0", 2, "Increments the configuration epoch.")
                                    .tips(VARIES),
                            query("count-failure-reports", "3.0.0", 3, "Counts the failure reports for a node.", ADMIN)
                                    .complexity("O(N) for N reports.")
                                    .tips(VARIES),
                            query("countkeysinslot", "3.0.0", 3, "Counts the keys in a slot."),
                            mutation("delslots", "3.0.0", -3, "Unassigns slots from a node.")
                                    .complexity(PER_SLOT),
                            mutation("delslotsrange", "7.0.0", -4, "Unassigns slot ranges from a node.")
                                    .complexity(PER_RANGE),
                            mutation("failover", "3.0.0", -2, "Promotes a replica to replace its master."),
                            mutation("flushslots", "3.0.0", 2, "Unassigns all slots from a node."),
                            mutation("forget", "3.0.0", 3, "Removes a node from the cluster."),
                            query("getkeysinslot", "3.0.0", 4, "Lists keys in a slot.")
                                    .complexity("O(log(N)) for N keys requested.")
                                    .tips(VARIES),
                            query("help", "5.0.0", 2, "Describes the subcommands.", LOADING),
                            query("info", "3.0.0", 2, "Reports the cluster's state.")
                                    .tips(VARIES),
                            query("keyslot", "3.0.0", 3, "Returns the hash slot of a key.")
                                    .complexity("O(N) for a key of N bytes."),
                            query("links", "7.0.0", 2, "Lists links between nodes.")
                                    .complexity("O(N) for N nodes.")
                                    .tips(VARIES),
                            mutation("meet", "3.0.0", -4, "Adds a node to the cluster."),
                            query("myid", "3.0.0", 2, "Returns the node's ID."),
                            query("nodes", "3.0.0", 2, "Lists all nodes.")
                                    .complexity("O(N) for N nodes.")
                                    .tips(VARIES),
                            query("replicas", "5.0.0", 3, "Lists the replicas of a master.", ADMIN)
                                    .tips(VARIES),
                            mutation("replicate", "3.0.0", 3, "Makes a node a replica of another."),
                            query("reset", "3.0.0", -2, "Resets a node's cluster state.", ADMIN, NOSCRIPT)
                                    .complexity("O(N) for N nodes."),
                            mutation("saveconfig", "3.0.0", 2, "Writes the cluster's state to disk."),
                            mutation("set-config-epoch", "3.0.0", 3, "Sets the epoch of a new node."),
                            mutation("setslot", "3.0.0", -4, "Binds a slot to a node."),
                            query("shards", "7.0.0", 2, "Lists the assignment of slots to nodes.")
                                    .complexity("O(N) for N nodes.")
                                    .tips(VARIES),
                            query("slaves", "3.0.0", 3, "Lists the replicas of a master.", ADMIN)
                                    .tips(VARIES),
                            query("slots", "3.0.0", 2, "Lists the assignment of slots to nodes.")
                                    .complexity("O(N) for N nodes.")
                                    .tips(VARIES)),
            mode("readonly", "After CLIENT CAPA REDIRECT, allows reads from a replica.", LOADING, STALE, FAST)
                    .runs(call -> readFromReplica(call, true)),
            mode("readwrite", "Reverts READONLY.", LOADING, STALE, FAST).runs(call -> readFromReplica(call, false)),
            mode("asking", "Not supported: in cluster mode, allows access to a slot that is being imported.", FAST));

    private ClusterCommands() {}

    private static Command mode(String name, String summary, CommandFlag... flags) {
        return command(name, summary)
                .since("3.0.0")
                .group("cluster")
                .arity(1)
                .flags(flags)
                .acl(AclCategory.CONNECTION)
                .runs(call -> call.fail(DISABLED));
    }

    private static void readFromReplica(Call call, boolean on) {
        if (call.session().options.followsRedirects) {
            call.session().options.readsFromReplica = on;
            call.out().ok();
        } else {
            call.fail(DISABLED);
        }
    }

    private static Command query(String name, String since, int arity, String summary, CommandFlag... more) {
        return command(name, summary)
                .since(since)
                .group("cluster")
                .arity(arity)
                .flags(STALE)
                .flags(more)
                .runs(call -> call.fail(DISABLED));
    }

    private static Command mutation(String name, String since, int arity, String summary) {
        return query(name, since, arity, summary, ADMIN, NO_ASYNC_LOADING);
    }
}
