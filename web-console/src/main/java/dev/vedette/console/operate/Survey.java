package dev.vedette.console.operate;

import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Queries a replication group's nodes for the {@link Situation} that a plan is based on. Read-only. */
final class Survey {

    private final Nodes nodes;

    Survey(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Queries the group. The master comes first, so that writes during the survey do not appear as replica lag. */
    Future<Situation> of(FamilyGroup family, String target) {
        return member(family.master()).compose(master -> {
            List<Future<Situation.Server>> replicas = family.servers().stream()
                    .map(NodeView::id)
                    .filter(id -> !id.equals(master.id()))
                    .map(this::member)
                    .toList();
            List<Future<Situation.Sentinel>> sentinels = family.sentinels().stream()
                    .filter(node -> !node.silent())
                    .map(node -> sentinel(node, family.name()))
                    .toList();
            return answered(replicas)
                    .compose(servers -> answered(sentinels)
                            .map(guards -> new Situation(
                                    family.name(),
                                    family.guarded(),
                                    servers.stream()
                                            .filter(server -> server.id().equals(target))
                                            .findFirst()
                                            .orElse(master),
                                    master,
                                    servers,
                                    guards)));
        });
    }

    /** Queries a server that the console may not know yet. */
    Future<Situation.Server> newcomer(String address) {
        return nodes.withAny(address, Survey::server).otherwise(cause -> absent(address, Refusal.reasonOf(cause)));
    }

    private Future<Situation.Server> member(String id) {
        return nodes.find(id)
                        .filter(node -> node.silent() && node.via() != NodeView.Via.MENTION)
                        .isPresent()
                ? Future.succeededFuture(absent(id, Message.of("node.unreachable", "node", id)))
                : nodes.with(id, Survey::server).otherwise(cause -> absent(id, Refusal.reasonOf(cause)));
    }

    private static Future<Situation.Server> server(NodeSession node) {
        return node.info()
                .compose(info -> node.call(List.of("CONFIG", "GET", "*"))
                        .map(config -> new Situation.Server(node.id(), Message.NONE, info, ReplyFields.pairs(config))));
    }

    private static Situation.Server absent(String id, Message problem) {
        return new Situation.Server(id, problem, InfoFields.EMPTY, Map.of());
    }

    private Future<Situation.Sentinel> sentinel(NodeView view, String name) {
        List<List<String>> questions = Stream.concat(
                        Stream.of("CKQUORUM", "MASTER", "REPLICAS")
                                .map(question -> List.of("SENTINEL", question, ByteText.encode(name))),
                        Stream.of(List.of("SENTINEL", "HELP")))
                .toList();
        return nodes.with(
                view.id(),
                node -> node.pipeline(questions)
                        .map(replies -> new Situation.Sentinel(
                                view.id(),
                                !view.info().text("vedette_version").isEmpty(),
                                ReplyFields.strings(replies.get(3)).stream()
                                        .anyMatch(line -> line.matches("FAILOVER .*\\[TO .*")),
                                ReplyFields.bytes(replies.get(0)),
                                SentinelEntry.of(node.unlessError(replies.get(1))),
                                SentinelEntry.allIn(replies.get(2)))));
    }

    private static <T> Future<List<T>> answered(List<Future<T>> questions) {
        return Future.join(questions)
                .otherwiseEmpty()
                .map(done -> questions.stream()
                        .filter(Future::succeeded)
                        .map(Future::result)
                        .toList());
    }
}
