package dev.vedette.console.operate;

import dev.vedette.console.client.Nodes;
import dev.vedette.console.settings.Addresses;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans RECOVER-SHARD for a group that has no in-sync copy left. The command names the previewed copy, so that no other can be promoted. */
final class ShardRecovery {

    private ShardRecovery() {}

    static Future<OperationPlan> plan(Nodes nodes, FamilyGroup group) {
        Optional<NodeView> responsive = Stream.concat(
                        group.sentinels().stream(), group.servers().stream().filter(NodeView::isClusterNode))
                .filter(NodeView::isResponsive)
                .findFirst();
        if (responsive.isEmpty()) {
            OperationPlan plan = new OperationPlan();
            plan.stop("Quorum", Message.of("recovery.no-node"));
            return Future.succeededFuture(plan);
        }
        String id = responsive.get().id();
        List<String> command = responsive.get().isClusterNode()
                ? List.of("CLUSTER", "RECOVER-SHARD")
                : List.of("SENTINEL", "QUORUM", "RECOVER-SHARD", ByteText.encode(group.name()));
        return nodes.with(id, node -> node.call(RecoveryPreview.dryRunOf(command)))
                .map(reply -> planFor(RecoveryPreview.of(reply), id, command));
    }

    private static OperationPlan planFor(RecoveryPreview preview, String node, List<String> command) {
        OperationPlan plan = new OperationPlan();
        preview.candidates().forEach(plan::candidate);
        if (!preview.refusal().isEmpty()) {
            plan.stop("Data", preview.outcome());
            return plan;
        }
        Stream<String> copy =
                Stream.of(Addresses.hostOf(preview.promoted()), Integer.toString(Addresses.portOf(preview.promoted())));
        plan.ok("Master", Message.of("recovery.reason", "node", preview.promoted(), "reason", preview.reason()));
        plan.warn("Data", Message.of("recovery.loss"));
        plan.effect(preview.outcome());
        plan.then(new Step.Send(node, Stream.concat(command.stream(), copy).toList(), true));
        return plan;
    }
}
