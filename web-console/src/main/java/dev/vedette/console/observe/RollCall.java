package dev.vedette.console.observe;

import dev.vedette.console.Logins;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Asks the sentinels who belongs to each master that they guard: its configuration epoch, its replicas, the other
 * sentinels, and whether a failover could be authorised. For each name one sentinel is asked at a time, another the next
 * time. Owned by the console's event loop.
 */
public final class RollCall {

    /**
     * Who belongs to a master, by one sentinel's account.
     *
     * @param name the name by which sentinels guard the master
     * @param master id of the master
     * @param epoch its configuration epoch
     * @param quorumProblem why no failover could be authorised; empty if one could
     * @param replicas the replicas
     * @param sentinels the sentinels, the one that says so included
     */
    public record Roll(
            String name, String master, long epoch, String quorumProblem, List<Entry> replicas, List<Entry> sentinels) {

        /** Everybody on it. */
        Stream<String> ids() {
            return Stream.concat(
                    Stream.of(master),
                    Stream.concat(replicas.stream(), sentinels.stream()).map(Entry::id));
        }
    }

    /**
     * A node on the roll.
     *
     * @param id {@code host:port}
     * @param alive whether the sentinel reaches it
     */
    public record Entry(String id, boolean alive) {}

    private final NodeCalls calls;
    private final Logins.Login login;
    private final Consumer<Roll> onRoll;
    private final Map<String, Integer> turns = new HashMap<>();
    private final Set<String> asking = new HashSet<>();

    /**
     * Asks nobody before {@link #call}.
     *
     * @param login the console's login at sentinels
     * @param onRoll takes each answer
     */
    public RollCall(NodeCalls calls, Logins.Login login, Consumer<Roll> onRoll) {
        this.calls = calls;
        this.login = login;
        this.onRoll = onRoll;
    }

    /** Asks a sentinel of each name among those that are heard. */
    public void call(ClusterView view) {
        Map<String, List<NodeView>> guards = new HashMap<>();
        for (NodeView node : view.nodes()) {
            if (!node.silent()) {
                node.beliefs()
                        .forEach(belief -> guards.computeIfAbsent(belief.master(), name -> new ArrayList<>())
                                .add(node));
            }
        }
        turns.keySet().retainAll(guards.keySet());
        guards.forEach((name, sentinels) -> {
            if (asking.add(name)) {
                int turn = turns.merge(name, 1, Integer::sum);
                ask(sentinels.get(turn % sentinels.size()), name)
                        .onSuccess(onRoll::accept)
                        .onComplete(done -> asking.remove(name));
            }
        });
    }

    private Future<Roll> ask(NodeView sentinel, String name) {
        Function<String, Future<Reply>> answer =
                question -> calls.run(sentinel, List.of("SENTINEL", question, name), login);
        return Future.all(
                        answer.apply("MASTER"),
                        answer.apply("REPLICAS"),
                        answer.apply("SENTINELS"),
                        answer.apply("CKQUORUM"))
                .compose(all -> {
                    Map<String, String> master = fields(all.resultAt(0));
                    if (master.isEmpty()) {
                        return Future.failedFuture("no answer about " + name);
                    }
                    Reply quorum = all.resultAt(3);
                    String problem = quorum.isError() && text(quorum).startsWith("NOQUORUM") ? text(quorum) : "";
                    return Future.succeededFuture(new Roll(
                            name,
                            id(master),
                            InfoFields.whole(master.getOrDefault("config-epoch", ""), 0),
                            problem,
                            entries(all.resultAt(1)),
                            withItself(sentinel, entries(all.resultAt(2)))));
                });
    }

    /** No sentinel lists itself. */
    static List<Entry> withItself(NodeView sentinel, List<Entry> others) {
        return Stream.concat(Stream.of(new Entry(sentinel.id(), true)), others.stream())
                .toList();
    }

    private static List<Entry> entries(Reply reply) {
        return reply.elements().stream()
                .map(RollCall::fields)
                .filter(fields -> fields.containsKey("port"))
                .limit(ClusterState.NODES_MAX)
                .map(fields -> new Entry(
                        id(fields), !fields.getOrDefault("flags", "").matches(".*(s_down|o_down|disconnected).*")))
                .toList();
    }

    private static String id(Map<String, String> fields) {
        return NodeId.of(fields.getOrDefault("ip", ""), fields.getOrDefault("port", ""));
    }

    /** The names and values of a reply, be it a map or a flat list. */
    private static Map<String, String> fields(Reply reply) {
        Map<String, String> fields = new HashMap<>();
        List<Reply> items = reply.isError() ? List.of() : reply.elements();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            fields.put(text(items.get(i)), text(items.get(i + 1)));
        }
        return fields;
    }

    private static String text(Reply reply) {
        return reply instanceof Reply.Error error ? error.value() : String.valueOf(reply.text());
    }
}
