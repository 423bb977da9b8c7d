package dev.vedette.console.shards;

import dev.vedette.console.api.Api;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.shards.ClusterTools.Operation;
import dev.vedette.console.shards.ClusterTools.Preview;
import dev.vedette.console.shards.ClusterTools.Task;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans and runs cluster operations, one at a time per cluster. Each request names a {@code node} of the cluster.
 *
 * <pre>
 *   POST /api/cluster/OPERATION/plan   returns the transfers, notes and a fingerprint
 *   POST /api/cluster/OPERATION/run    takes the fingerprint as agreed; returns the started job, or the plan if it has changed
 *   POST /api/cluster/job              returns the cluster's latest job, if any
 * </pre>
 */
public final class ClusterOperations {

    private static final int THREADS_MAX = 8;

    private final Context context;
    private final Nodes nodes;
    private final ClusterTasks tasks;
    private final List<Job> latest = new ArrayList<>();
    /** The nodes of the clusters for which a job is being checked or is running. */
    private final Set<String> busy = new HashSet<>();

    private int threads;

    /** {@code backups} is the parent directory of all backups, or null if the console keeps no files. */
    public ClusterOperations(Context context, Nodes nodes, @Nullable Encryption encryption, @Nullable Path backups) {
        this.context = context;
        this.nodes = nodes;
        this.tasks = new ClusterTasks(nodes, encryption, backups);
    }

    public void mount(Api api) {
        for (Operation operation : Operation.values()) {
            String path = "/api/cluster/" + operation.label();
            Role role = ClusterTasks.roleFor(operation);
            api.post(path + "/plan", role, request -> {
                idleMembers(request);
                return plan(tasks.of(operation, request));
            });
            api.change(path + "/run", role, request -> run(request, tasks.of(operation, request)));
        }
        api.post("/api/cluster/job", Role.OPERATOR, request -> {
            Set<String> members = new HashSet<>(members(request));
            // A job can reset the node that supplies the map, and there is none until the next probe.
            members.add(request.text("node"));
            return Future.succeededFuture(latest.stream()
                    .filter(job -> !Collections.disjoint(job.members, members))
                    .findFirst()
                    .map(job -> JsonObject.of("job", job.json()))
                    .orElseGet(JsonObject::new));
        });
    }

    private Set<String> members(ApiRequest request) {
        return nodes.shardMapOf(request.text("node"))
                .map(map -> Set.copyOf(map.ids().toList()))
                .orElse(Set.of());
    }

    private Set<String> idleMembers(ApiRequest request) {
        Set<String> members = members(request);
        if (members.isEmpty()) {
            throw new Refusal(409, Message.of("shards.no-cluster", "node", request.text("node")));
        }
        if (!Collections.disjoint(busy, members)) {
            throw new Refusal(409, Message.of("shards.busy"));
        }
        return members;
    }

    private Future<JsonObject> plan(Task task) {
        return inThread(() -> tools().preview(task))
                .map(preview -> JsonObject.of(
                        "transfers",
                        preview.transfers().stream()
                                .map(transfer -> JsonObject.of("source", transfer.source(), "target", transfer.target())
                                        .put("slots", transfer.slots())
                                        .put("keys", transfer.keys())
                                        .put("ranges", transfer.ranges()))
                                .toList(),
                        "notes",
                        preview.notes(),
                        "directory",
                        task.operation() == Operation.BACKUP
                                ? tasks.backupDirectory().toString()
                                : "",
                        "fingerprint",
                        fingerprint(task, preview)));
    }

    /** Leaves out the numbers of keys, which change with every write. */
    private static String fingerprint(Task task, Preview preview) {
        List<String> moves = preview.transfers().stream()
                .map(move -> move.source() + " " + move.target() + " " + move.slots() + " " + move.ranges())
                .toList();
        return UUID.nameUUIDFromBytes(
                        (task.operation().label() + moves + preview.notes()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private Future<JsonObject> run(ApiRequest request, Task task) {
        Set<String> members = idleMembers(request);
        busy.addAll(members);
        return plan(task)
                .onFailure(refused -> audit(request, task, "refused"))
                .compose(plan -> plan.getString("fingerprint").equals(request.text("agreed"))
                        ? audit(request, task, "sent").map(recorded -> start(request, task, members))
                        : Future.succeededFuture(plan.put("changed", true)))
                .andThen(answer -> {
                    if (answer.failed() || !answer.result().containsKey("job")) {
                        busy.removeAll(members);
                    }
                });
    }

    private JsonObject start(ApiRequest request, Task task, Set<String> members) {
        Job job = new Job(task.operation(), request.caller().name(), members);
        latest.removeIf(earlier -> !Collections.disjoint(earlier.members, members));
        latest.add(job);
        inThread(() -> {
                    tools().run(task, job);
                    return job;
                })
                .onComplete(ended -> audit(request, task, ended.succeeded() ? "done" : "failed")
                        .onComplete(recorded -> {
                            busy.removeAll(members);
                            job.finish(ended.cause());
                        }));
        return JsonObject.of("job", job.json());
    }

    private static Future<Void> audit(ApiRequest request, Task task, String outcome) {
        List<String> command = Stream.concat(
                        Stream.of("vedette", "cluster", task.operation().label(), task.seed()),
                        task.arguments().stream())
                .map(ByteText::encode)
                .toList();
        return request.audit(request.text("node"), CommandText.audited(command, _ -> true), outcome);
    }

    private static ClusterTools tools() {
        return ServiceLoader.load(ClusterTools.class, ClusterTools.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new Refusal(501, Message.of("shards.no-tools")));
    }

    /** Uses no worker of Vert.x, because an operation can take hours. */
    private <T> Future<T> inThread(Callable<T> work) {
        if (threads == THREADS_MAX) {
            return Future.failedFuture(new Refusal(429, Message.of("shards.busy")));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofPlatform().name("vedette-cluster-operation").daemon().start(() -> {
            try {
                result.complete(work.call());
            } catch (IOException expected) {
                result.completeExceptionally(new Refusal(409, Refusal.reasonOf(expected)));
            } catch (Exception | Error other) {
                result.completeExceptionally(other);
            }
        });
        threads++;
        return Future.fromCompletionStage(result, context).andThen(ended -> threads--);
    }
}
