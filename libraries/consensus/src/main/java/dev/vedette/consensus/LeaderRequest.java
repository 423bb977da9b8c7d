package dev.vedette.consensus;

import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends one idempotent request to the leader until it succeeds or times out. It is sent again after a failure, and at
 * once to a new leader, because a paused leader never replies. The timeout is extended while a leader is working on
 * the request, because its disks may be slow. Runs on the member's context.
 */
final class LeaderRequest {

    /** The extended timeout, as a multiple of the plain one. */
    static final int EXTENSION = 10;

    /** An attempt that fails sooner was refused, and did not time out. */
    private static final long REFUSAL_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long CHECK_PERIOD_MS = 10;
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Supplier<VoterStatus> status;
    private final Function<Voter, Future<Buffer>> send;
    private final long startNs = System.nanoTime();
    private final long timeoutNs;
    private final Promise<Buffer> result = Promise.promise();
    private @Nullable Voter target;
    private boolean inFlight;
    private boolean refused;
    private long sentNs;
    private String lastFailure = "";

    private LeaderRequest(Supplier<VoterStatus> status, Function<Voter, Future<Buffer>> send, long timeoutMs) {
        this.status = status;
        this.send = send;
        this.timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    static Future<Buffer> run(
            Vertx vertx, Supplier<VoterStatus> status, Function<Voter, Future<Buffer>> send, long timeoutMs) {
        LeaderRequest request = new LeaderRequest(status, send, timeoutMs);
        long timer = vertx.setPeriodic(CHECK_PERIOD_MS, id -> request.check());
        request.check();
        return request.result.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private void check() {
        VoterStatus now = status.get();
        Voter leader = now.leader();
        if (now.role() == VoterStatus.Role.SPARE || now.role() == VoterStatus.Role.FAILED) {
            result.tryFail(new ConsensusException(now.error() == null ? "this process is not a voter" : now.error()));
        } else if (System.nanoTime() - startNs
                > (leader == null || (refused && !inFlight) ? timeoutNs : EXTENSION * timeoutNs)) {
            result.tryFail(new ConsensusException(
                    leader == null
                            ? "the voters have no leader; a majority of the "
                                    + now.voters().size() + " voters must be running and reachable"
                            : "the leader " + leader.address() + " did not confirm the change" + lastFailure));
        } else if (leader != null
                && (!leader.equals(target) || (!inFlight && System.nanoTime() - sentNs > RETRY_DELAY_NS))) {
            sendTo(leader);
        }
    }

    private void sendTo(Voter leader) {
        target = leader;
        inFlight = true;
        sentNs = System.nanoTime();
        send.apply(leader).onSuccess(result::tryComplete).onFailure(failure -> {
            lastFailure = ": " + failure.getMessage();
            if (leader.equals(target)) {
                inFlight = false;
                refused = System.nanoTime() - sentNs < REFUSAL_NS;
            }
        });
    }
}
