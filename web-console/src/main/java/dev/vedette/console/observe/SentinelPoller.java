package dev.vedette.console.observe;

import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.MemberList.Entry;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.syntax.ByteText;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Queries sentinels for each replication group's configuration epoch, replicas, sentinels and quorum status. Each round
 * queries one sentinel per master name, in round-robin order. Runs on the console's event loop.
 */
public final class SentinelPoller {

    private final NodeCalls calls;
    private final Supplier<NodeLogin> login;
    private final Consumer<MemberList> onMemberList;
    private final Consumer<String> onFailure;
    private final Map<String, Integer> turns = new HashMap<>();
    private final Set<String> asking = new HashSet<>();

    /**
     * Creates a poller, which is idle until {@link #call}.
     *
     * @param login returns the console's current credentials for sentinels
     * @param onMemberList receives each result
     * @param onFailure receives the master name when a query fails
     */
    public SentinelPoller(
            NodeCalls calls, Supplier<NodeLogin> login, Consumer<MemberList> onMemberList, Consumer<String> onFailure) {
        this.onFailure = onFailure;
        this.calls = calls;
        this.login = login;
        this.onMemberList = onMemberList;
    }

    /** Queries one reachable sentinel for each master name, unless a query for that name is still pending. */
    public void call(DeploymentView view) {
        Map<String, List<NodeView>> guards = new HashMap<>();
        for (NodeView node : view.nodes()) {
            if (!node.silent() && node.problem().isEmpty()) {
                node.sentinelViews()
                        .forEach(
                                sentinelView -> guards.computeIfAbsent(sentinelView.master(), name -> new ArrayList<>())
                                        .add(node));
            }
        }
        turns.keySet().retainAll(guards.keySet());
        guards.forEach((name, sentinels) -> {
            if (asking.add(name)) {
                int turn = turns.merge(name, 1, Integer::sum);
                ask(sentinels.get(turn % sentinels.size()), name)
                        .onSuccess(onMemberList::accept)
                        .onFailure(cause -> onFailure.accept(name))
                        .onComplete(done -> asking.remove(name));
            }
        });
    }

    private Future<MemberList> ask(NodeView sentinel, String name) {
        Function<String, Future<Reply>> answer =
                question -> calls.query(sentinel, List.of("SENTINEL", question, ByteText.encode(name)), login.get());
        return Future.all(
                        answer.apply("MASTER"),
                        answer.apply("REPLICAS"),
                        answer.apply("SENTINELS"),
                        answer.apply("CKQUORUM"),
                        zoneWarning(sentinel, name))
                .compose(all -> {
                    SentinelEntry master = SentinelEntry.of(all.resultAt(0));
                    if (master.fields().isEmpty()
                            || all.<Reply>resultAt(1).isError()
                            || all.<Reply>resultAt(2).isError()) {
                        return Future.failedFuture("no answer about " + name);
                    }
                    Reply quorum = all.resultAt(3);
                    String problem =
                            quorum instanceof Reply.Error(String error) && error.startsWith("NOQUORUM") ? error : "";
                    return Future.succeededFuture(new MemberList(
                            name,
                            id(master),
                            // During a failover, the leader reports the new epoch with the old address.
                            master.isFailingOver() ? 0 : Math.max(0, master.number("config-epoch")),
                            Math.max(0, master.number("quorum")),
                            problem,
                            entries(all.resultAt(1)),
                            includingSelf(sentinel, entries(all.resultAt(2))),
                            all.resultAt(4)));
                });
    }

    private Future<String> zoneWarning(NodeView sentinel, String name) {
        return sentinel.sentinelLines("quorum").findAny().isEmpty()
                ? Future.succeededFuture("")
                : calls.query(sentinel, List.of("SENTINEL", "QUORUM", "STATUS", ByteText.encode(name)), login.get())
                        .map(status -> status.fields().getOrDefault("zone-warning", ""));
    }

    /** Adds the queried sentinel, which SENTINEL SENTINELS omits. */
    static List<Entry> includingSelf(NodeView sentinel, List<Entry> others) {
        return Stream.concat(Stream.of(new Entry(sentinel.id(), true)), others.stream())
                .toList();
    }

    private static List<Entry> entries(Reply reply) {
        return SentinelEntry.allIn(reply).stream()
                .filter(entry -> entry.number("port") >= 0)
                .limit(DeploymentState.NODES_MAX)
                .map(entry -> new Entry(id(entry), entry.isReachable(), entry.text("runid"), entry.priority()))
                .toList();
    }

    private static String id(SentinelEntry entry) {
        return NodeId.of(entry.address().address().toString());
    }
}
