package dev.vedette.consensus;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * A request that outlasts its timeout while the receiver's {@link SlowRequests} confirms that it is in progress. An older
 * receiver refuses the polls, so the plain timeout applies. Runs on the member's context.
 */
final class PolledRequest {

    static final long LIMIT_MS = 90_000;

    private final Vertx vertx;
    private final BiFunction<Envelope.Kind, Buffer, Future<Buffer>> send;
    private final Runnable alive;
    private final long startNs = System.nanoTime();
    private final Promise<Buffer> result = Promise.promise();
    private boolean confirmed;
    private long timer;

    /**
     * Prepares a request.
     *
     * @param send sends one message to the receiver, with a timeout
     * @param alive called for each confirmation
     */
    PolledRequest(Vertx vertx, BiFunction<Envelope.Kind, Buffer, Future<Buffer>> send, Runnable alive) {
        this.vertx = vertx;
        this.send = send;
        this.alive = alive;
    }

    Future<Buffer> run(Envelope.Kind kind, Buffer payload) {
        Future<Buffer> direct = send.apply(kind, payload);
        timer = vertx.setTimer(SlowRequests.POLL_MS, _ -> poll(SlowRequests.key(kind, payload), direct));
        direct.onSuccess(result::tryComplete).onFailure(failure -> {
            if (!confirmed) {
                result.tryFail(failure);
            }
        });
        return result.future().andThen(_ -> vertx.cancelTimer(timer));
    }

    private void poll(Buffer key, Future<Buffer> direct) {
        send.apply(Envelope.Kind.POLL, key).onComplete(reply -> {
            confirmed = reply.succeeded();
            if (result.future().isComplete()) {
                return;
            }
            if (reply.failed() && direct.failed()) {
                result.tryFail(direct.cause());
            } else if (reply.failed()) {
                // The poll may have overtaken its request.
                timer = vertx.setTimer(SlowRequests.POLL_MS, _ -> poll(key, direct));
            } else if (reply.result().length() > 0) {
                Future.succeededFuture(reply.result()).map(Envelope::payloadOf).onComplete(result);
            } else if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(LIMIT_MS)) {
                result.tryFail(new ConsensusException("the voter has waited for its disk for " + LIMIT_MS + " ms"));
            } else {
                alive.run();
                poll(key, direct);
            }
        });
    }
}
