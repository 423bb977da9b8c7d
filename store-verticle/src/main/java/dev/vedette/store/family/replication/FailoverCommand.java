package dev.vedette.store.family.replication;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.PendingReply;
import dev.vedette.store.command.Scripts;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.replication.role.PlannedFailover;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import org.jspecify.annotations.Nullable;

/**
 * Parses and checks FAILOVER. The reply waits for the {@linkplain PlannedFailover#prepare preparation}, so that writes are paused
 * when the client receives OK, as in Redis.
 */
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
        failover.endPreparation(); // an earlier FAILOVER takes effect before this one
        if (call.argc() == 2 && call.args().is(1, "abort")) {
            if (!failover.isInProgress()) {
                call.fail("ERR No failover in progress.");
                return;
            }
            failover.abort("Failover manually aborted");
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
        String refusal = refusal(request);
        if (refusal != null) {
            call.fail(refusal);
        } else if (dataset.control.isManaged() || !call.mayBlock()) {
            call.out().ok();
            begin(request);
        } else {
            PendingReply reply = new PendingReply(call, true);
            Scripts scripts = call.dispatcher().scripts();
            failover.prepare(
                    request.host, request.port, () -> scripts.afterwards(() -> reply.complete(tryBegin(request))));
        }
    }

    /** Repeats the checks, because the role or the replicas may have changed. Returns the error, or null on success. */
    private @Nullable String tryBegin(Request request) {
        String refusal = refusal(request);
        if (refusal == null) {
            begin(request);
        }
        return refusal;
    }

    private void begin(Request request) {
        failover.begin(request.host, request.port, request.timeoutMillis, request.force);
    }

    private @Nullable String refusal(Request request) {
        String host = request.host;
        ReplicationState state = dataset.replication;
        if (config.getBool("cluster-enabled")) {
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
        if (host == null) {
            return state.replicas().values().stream().anyMatch(failover::mayPromote)
                    ? null
                    : "ERR FAILOVER requires a replica in the in-sync set.";
        }
        for (ReplicaProgress replica : state.replicas().values()) {
            if (PlannedFailover.isAt(replica, host, request.port)) {
                if (replica.status() != ReplicaStatus.ONLINE) {
                    return "ERR FAILOVER target replica is not online.";
                }
                return failover.mayPromote(replica) ? null : "ERR FAILOVER target replica is not in the in-sync set.";
            }
        }
        return "ERR FAILOVER target HOST and PORT is not a replica.";
    }
}
