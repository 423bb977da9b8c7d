package dev.vedette.replication.primary;

import static dev.vedette.wire.rdb.ServerVersion.redis;

import dev.vedette.info.InfoFields;
import dev.vedette.replication.node.PeerQuery;
import dev.vedette.wire.rdb.BundledModule;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of querying a replica on a separate connection: its modules, its version, which Redis does not announce, and its data.
 *
 * <p>The probes for the version and the modules are commands without their arguments. Redis checks the name and the arity before
 * authentication, so they need no password and change nothing.
 */
record ReplicaProbe(ServerVersion version, Set<BundledModule> modules, Data data) {

    /** The value of a replica's data to a master that has restarted empty. */
    enum Data {
        /** The replica has no keys. */
        EMPTY,
        /** The replica has no sentinels, or was not queried. */
        EXPENDABLE,
        /** The replica has refused a query, or has had no master since its start or its last REPLICAOF. */
        UNKNOWN,
        /** The replica has keys from a lost link, and sentinels that can promote it. */
        PROMOTABLE
    }

    static final List<List<String>> DATA_QUERIES = List.of(
            List.of("INFO", "replication"),
            List.of("INFO", "keyspace"),
            List.of("PUBSUB", "NUMSUB", "__sentinel__:hello"));

    private record Step(String command, ServerVersion since) {}

    private static final String UNKNOWN = "ERR unknown command";
    private static final ServerVersion OLDEST = redis(7, 0);

    private static final List<Step> STEPS = List.of(
            new Step("WAITAOF", redis(7, 2)),
            new Step("HPEXPIREAT", redis(7, 4)),
            new Step("HSETEX", redis(8, 0)),
            new Step("XDELEX", redis(8, 2)),
            new Step("DELEX", redis(8, 4)),
            new Step("XCFGSET", redis(8, 6)),
            new Step("XNACK", redis(8, 8)));

    /** @param more empty, or a login and {@link #DATA_QUERIES} */
    static List<List<String>> commands(List<List<String>> more) {
        Stream<String> names = Stream.concat(
                STEPS.stream().map(Step::command), BundledModule.PROBED.stream().map(BundledModule::probe));
        return Stream.concat(names.map(List::of), more.stream()).toList();
    }

    /** Interprets the replies to {@link #commands}. Throws like {@link #version(List)}. */
    static ReplicaProbe of(List<Reply> replies, boolean hasDataQueries) {
        Data data = hasDataQueries
                ? data(replies.subList(replies.size() - DATA_QUERIES.size(), replies.size()))
                : Data.EXPENDABLE;
        return new ReplicaProbe(version(replies), modules(replies), data);
    }

    /** Interprets the replies to {@link #DATA_QUERIES}. */
    static Data data(List<Reply> replies) {
        Reply keyspace = replies.get(1);
        boolean empty =
                keyspace instanceof Reply.Bulk && !PeerQuery.infoText(keyspace).contains(":keys=");
        boolean unmonitored = replies.get(2).elements().contains(new Reply.Int(0));
        if (empty || unmonitored) {
            return empty ? Data.EMPTY : Data.EXPENDABLE;
        }
        if (replies.stream().anyMatch(Reply.Error.class::isInstance)) {
            return Data.UNKNOWN;
        }
        InfoFields replication = InfoFields.parse(PeerQuery.infoText(replies.getFirst()));
        return replication.number("master_link_down_since_seconds", -1) >= 0 ? Data.PROMOTABLE : Data.UNKNOWN;
    }

    /** Returns the replica's modules, given the replies to {@link #commands}, which {@link #version(List)} has accepted. */
    static Set<BundledModule> modules(List<Reply> replies) {
        Set<BundledModule> modules = EnumSet.noneOf(BundledModule.class);
        int next = STEPS.size();
        for (BundledModule module : BundledModule.PROBED) {
            // A module checks the arity itself, after authentication, so any other error also proves the command.
            if (!(replies.get(next++) instanceof Reply.Error(String text) && text.startsWith(UNKNOWN))) {
                modules.add(module);
            }
        }
        return modules;
    }

    /**
     * Returns the newest version whose commands the replica has, given the replies to {@link #commands}.
     *
     * @throws IllegalArgumentException if a reply does not reveal whether the command exists
     */
    static ServerVersion version(List<Reply> replies) {
        ServerVersion version = OLDEST;
        for (int i = 0; i < STEPS.size(); i++) {
            String error = replies.get(i) instanceof Reply.Error(String text) ? text : "not an error";
            if (error.startsWith(UNKNOWN)) {
                break;
            } else if (!error.startsWith("ERR wrong number of arguments")) {
                throw new IllegalArgumentException("unexpected reply: " + error);
            }
            version = STEPS.get(i).since();
        }
        return version;
    }
}
