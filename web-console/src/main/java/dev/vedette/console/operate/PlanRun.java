package dev.vedette.console.operate;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.Consumer;

/** Executes a plan step by step, and continues even if the browser disconnects. */
final class PlanRun {

    private static final long POLL_MILLIS = 50;
    private static final int ATTEMPTS_MAX = 4;

    private final Vertx vertx;
    private final Nodes nodes;
    private final ApiRequest request;
    private final Consumer<Step.Send> onAccepted;
    private final JsonArray results = new JsonArray();
    private boolean begun;
    private boolean aborted;

    PlanRun(Vertx vertx, Nodes nodes, ApiRequest request, Consumer<Step.Send> onAccepted) {
        this.onAccepted = onAccepted;
        this.vertx = vertx;
        this.nodes = nodes;
        this.request = request;
    }

    /**
     * Runs the plan and returns it with one result per step.
     *
     * <p>Every command is written to the audit log as it is sent. An audit failure blocks only the first command,
     * because abandoning a failover halfway would do more harm than a gap in the log.
     */
    Future<JsonObject> run(OperationPlan plan) {
        Future<Void> progress = Future.succeededFuture();
        for (Step step : plan.steps()) {
            progress = progress.compose(before -> aborted ? skip() : take(step));
        }
        for (Step step : plan.cleanup()) {
            progress = progress.compose(before -> begun ? take(step) : skip());
        }
        return progress.map(done -> plan.toJson().put("results", results).put("aborted", aborted));
    }

    private Future<Void> skip() {
        results.add(JsonObject.of("state", "skipped"));
        return Future.succeededFuture();
    }

    private Future<Void> take(Step step) {
        Future<String> outcome = switch (step) {
            case Step.Send send -> send(send);
            case Step.Await await -> await(await);
        };
        return outcome.transform(done -> {
            if (done.succeeded()) {
                results.add(JsonObject.of("state", "done", "reply", done.result()));
            } else {
                results.add(Refusal.reasonOf(done.cause()).putInto(JsonObject.of("state", "failed"), "error"));
                aborted |= !(step instanceof Step.Send send) || send.essential();
            }
            return Future.succeededFuture();
        });
    }

    private Future<String> send(Step.Send step) {
        String command = CommandText.audited(step.command());
        Future<Void> recorded = request.audit(step.node(), command);
        return (begun ? Future.<Void>succeededFuture() : recorded)
                .compose(ready -> {
                    begun = true;
                    return deliver(step, step.isRepeatable() ? ATTEMPTS_MAX : 1)
                            .onSuccess(reply -> onAccepted.accept(step))
                            .onFailure(cause -> request.audit(step.node(), command, "failed"));
                })
                .map(reply -> Escapes.line(ReplyFields.bytes(reply)));
    }

    /**
     * Retries after a lost connection. Sentinels disconnect all clients of a node that they reconfigure, including the
     * console.
     */
    private Future<Reply> deliver(Step.Send step, int attempts) {
        return nodes.withAny(step.node(), node -> node.call(step.command()).map(node::unlessError))
                .recover(cause -> attempts > 1 && cause instanceof Refusal refusal && refusal.status() == 502
                        ? vertx.timer(POLL_MILLIS).compose(fired -> deliver(step, attempts - 1))
                        : Future.failedFuture(cause));
    }

    /**
     * Polls until the condition holds. A failed query is retried, because nodes disconnect their clients when they
     * change roles.
     */
    private Future<String> await(Step.Await step) {
        Promise<String> reached = Promise.promise();
        long timer = vertx.setTimer(
                step.limitMillis(),
                fired -> reached.tryFail(
                        new Refusal(504, Message.of("plan.timeout", "seconds", step.limitMillis() / 1000))));
        poll(step, reached);
        return reached.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private void poll(Step.Await step, Promise<String> reached) {
        step.condition().apply(nodes).otherwise(false).onSuccess(holds -> {
            if (holds) {
                reached.tryComplete("");
            } else if (!reached.future().isComplete()) {
                vertx.setTimer(POLL_MILLIS, fired -> poll(step, reached));
            }
        });
    }
}
