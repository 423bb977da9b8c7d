package dev.vedette.console.operate;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.Nodes;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Previews and runs the request's {@code operation} on its {@code node}. Only one operation runs per replication group
 * at a time.
 */
public final class Operations {

    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]{1,253}|\\[[\\p{XDigit}:.]{2,45}]):[1-9]\\d{0,4}");

    private final Vertx vertx;
    private final Nodes nodes;
    private final Survey survey;
    private final BiConsumer<String, Long> onPause;
    private final BiConsumer<String, String> onFailover;

    /** Tracks servers rather than groups, because a group without sentinels changes its name in a failover. */
    private final Set<String> busyServers = new HashSet<>();

    /**
     * Creates the handler.
     *
     * @param onPause receives the node and the duration in milliseconds when writes are paused, and 0 when they resume
     * @param onFailover receives the master and the name of the user before a failover
     */
    public Operations(
            Vertx vertx, Nodes nodes, BiConsumer<String, Long> onPause, BiConsumer<String, String> onFailover) {
        this.onFailover = onFailover;
        this.onPause = onPause;
        this.vertx = vertx;
        this.nodes = nodes;
        this.survey = new Survey(nodes);
    }

    /** Returns the plan as a dry run, without changing anything. */
    public Future<JsonObject> dryRun(ApiRequest request) {
        return plan(request, family(request)).map(OperationPlan::toJson);
    }

    /**
     * Rebuilds the plan and runs it if its fingerprint equals {@code agreed}. Otherwise returns the new plan without
     * running it.
     */
    public Future<JsonObject> run(ApiRequest request) {
        FamilyGroup family = family(request);
        List<String> servers = family.servers().stream().map(NodeView::id).toList();
        if (!Collections.disjoint(busyServers, servers)) {
            throw new Refusal(409, Message.of("operation.busy"));
        }
        Future<OperationPlan> planned = plan(request, family);
        busyServers.addAll(servers);
        return planned.compose(plan -> {
                    String operation = request.text("operation");
                    if (plan.isStopped() || !plan.fingerprint().equals(request.text("agreed"))) {
                        request.audit(
                                request.text("node"),
                                operation,
                                plan.isStopped() ? "refused: checks" : "refused: changed");
                        return Future.succeededFuture(plan.toJson().put("changed", true));
                    }
                    if (operation.equals("failover")) {
                        onFailover.accept(family.master(), request.caller().name());
                    }
                    return new PlanRun(vertx, nodes, request, this::notePause).run(plan);
                })
                .andThen(done -> servers.forEach(busyServers::remove));
    }

    private void notePause(Step.Send step) {
        List<String> command = step.command();
        if (command.equals(List.of("CLIENT", "UNPAUSE"))) {
            onPause.accept(step.node(), 0L);
        } else if (Collections.indexOfSubList(command, List.of("CLIENT", "PAUSE")) == 0) {
            onPause.accept(step.node(), Long.parseLong(command.get(2)));
        }
    }

    private FamilyGroup family(ApiRequest request) {
        NodeView node = nodes.get(request.text("node"));
        return nodes.familyOf(node.id())
                .filter(family -> !node.role().equals("sentinel"))
                .orElseThrow(() -> new Refusal(400, Message.of("operation.sentinel")));
    }

    private Future<OperationPlan> plan(ApiRequest request, FamilyGroup family) {
        if (request.text("operation").equals("recover")) {
            request.require(Role.ADMINISTRATOR);
            return ShardRecovery.plan(nodes, family);
        }
        return planner(request)
                .compose(planner -> survey.of(family, request.text("node")).map(situation -> {
                    if (situation.target().answers()) {
                        return planner.apply(situation);
                    }
                    OperationPlan plan = new OperationPlan();
                    plan.stop("Node", situation.target().problem());
                    return plan;
                }));
    }

    private Future<Function<Situation, OperationPlan>> planner(ApiRequest request) {
        if (request.text("operation").equals("add")) {
            return adding(request);
        }
        long seconds = request.number("seconds", 10, 1, 300);
        long priority = request.number("priority", 100, 1, Integer.MAX_VALUE);
        Function<Situation, OperationPlan> planner = switch (request.text("operation")) {
            case "failover" -> FailoverPlan::of;
            case "save" -> RoutinePlans::save;
            case "rewrite" -> RoutinePlans::rewriteAppendOnlyFile;
            case "rewrite-config" -> RoutinePlans::rewriteConfig;
            case "pause" -> situation -> RoutinePlans.pause(situation, seconds);
            case "resume" -> RoutinePlans::resume;
            case "take-out" -> RoutinePlans::takeOut;
            case "put-back" -> situation -> RoutinePlans.putBack(situation, priority);
            default -> throw new Refusal(400, Message.of("operation.unknown"));
        };
        return Future.succeededFuture(planner);
    }

    /**
     * Plans the addition of a replica. Requires an administrator, because it erases that server's data and sends the
     * console's credentials to an address that the caller chooses.
     */
    private Future<Function<Situation, OperationPlan>> adding(ApiRequest request) {
        request.require(Role.ADMINISTRATOR);
        String address = request.text("address").strip();
        if (!ADDRESS.matcher(address).matches()) {
            throw new Refusal(400, Message.of("operation.bad-address"));
        }
        nodes.trusted().add(address);
        return survey.newcomer(address)
                .map(newcomer -> situation -> RoutinePlans.add(
                        situation, newcomer, nodes.isGuarded(newcomer.info().text("run_id"))));
    }
}
