package dev.vedette.store.family.replication;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.commands.Errors;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.replication.role.PlannedFailover;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses and checks FAILOVER. As in Redis, OK means that the failover has started, and INFO and the log show its outcome. */
final class FailoverCommand {

    private record Request(@Nullable String host, int port, long timeoutMillis, boolean force) {}

    private final ServerConfig config;
    private final Dataset dataset;
    private final PlannedFailover failover;

    FailoverCommand(ServerConfig config, Dataset dataset, PlannedFailover failover) {
        this.config = config;
        this.dataset = dataset;
        this.failover = failover;
    }

    void run(Call call) {
        if (call.argc() == 2 && call.args().is(1, "abort")) {
            if (!failover.isInProgress()) {
                call.fail("ERR No failover in progress.");
                return;
            }
            failover.handover().abort("Failover manually aborted");
            call.out().ok();
            return;
        }
        String host = null;
        int port = 0;
        long timeoutMillis = 0;
        boolean force = false;
        for (int i = 1; i < call.argc(); i++) {
            if (call.args().is(i, "timeout") && i + 1 < call.argc() && timeoutMillis == 0) {
                timeoutMillis = call.integerArg(++i);
                if (!call.failed() && timeoutMillis <= 0) {
                    call.fail("ERR FAILOVER timeout must be greater than 0");
                }
            } else if (call.args().is(i, "to") && i + 2 < call.argc() && host == null) {
                host = call.args().text(i + 1);
                port = (int) call.integerArg(i + 2);
                i += 2;
            } else if (call.args().is(i, "force") && !force) {
                force = true;
            } else {
                call.fail(Errors.SYNTAX);
            }
            if (call.failed()) {
                return;
            }
        }
        start(call, new Request(host, port, timeoutMillis, force));
    }

    private void start(Call call, Request request) {
        List<ReplicaProgress> targets = dataset.replication.replicas().values().stream()
                .filter(replica -> request.host == null
                        || new HostPort(replica.host(), replica.port())
                                .matches(new HostPort(request.host, request.port)))
                .toList();
        String refusal = refusal(request, targets);
        if (refusal != null) {
            call.fail(refusal);
        } else if (!call.mayBlock()) {
            call.out().ok();
            failover.begin(targets, request.timeoutMillis, request.force, null);
        } else {
            DeferredCall reply = call.defer(DeferredCall.Work.ADMIN_IN_ANY_ROLE);
            failover.begin(targets, request.timeoutMillis, request.force, () -> reply.finish(null));
        }
    }

    private @Nullable String refusal(Request request, List<ReplicaProgress> targets) {
        String host = request.host;
        ReplicationState state = dataset.replication;
        if (config.getBool("cluster-enabled") && !config.isShardOfNode()) {
            return "ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.";
        }
        if (failover.isInProgress()) {
            return "ERR FAILOVER already in progress.";
        }
        if (state.isReplica()) {
            return "ERR FAILOVER is not valid when server is a replica.";
        }
        if (state.replicas().isEmpty()) {
            return "ERR FAILOVER requires connected replicas.";
        }
        if (request.force && (request.timeoutMillis == 0 || host == null)) {
            return "ERR FAILOVER with force option requires both a timeout and target HOST and IP.";
        }
        boolean inSync = targets.stream().anyMatch(failover::mayPromote);
        if (host == null) {
            return inSync ? null : "ERR FAILOVER requires a replica in the in-sync set.";
        }
        if (targets.isEmpty()) {
            return "ERR FAILOVER target HOST and PORT is not a replica.";
        }
        if (targets.getFirst().status() != ReplicaStatus.ONLINE) {
            return "ERR FAILOVER target replica is not online.";
        }
        return inSync ? null : "ERR FAILOVER target replica is not in the in-sync set.";
    }
}
