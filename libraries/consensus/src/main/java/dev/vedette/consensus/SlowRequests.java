package dev.vedette.consensus;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The received requests that may be waiting for the disk. Their senders poll them with a {@link PolledRequest}, and the
 * polls are answered without the disk. Runs on the member's context.
 */
final class SlowRequests {

    /** How long a sender waits before its first poll, and how long a poll is held. */
    static final long POLL_MS = 100;

    /** How long the result of a slow request is kept for the next poll. */
    private static final long KEPT_MS = 5_000;

    private final Vertx vertx;
    private final Map<Buffer, Future<Buffer>> results = new HashMap<>();

    SlowRequests(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Returns the digest by which a poll names its request. */
    static Buffer key(Envelope.Kind kind, Buffer payload) {
        return Buffer.buffer(kind + " " + UUID.nameUUIDFromBytes(payload.getBytes()));
    }

    /** Starts the work, unless the request is a duplicate of one in progress. */
    Future<Buffer> run(Envelope request, Supplier<Future<Buffer>> work) {
        Buffer key = key(request.kind(), request.payload());
        Future<Buffer> earlier = results.get(key);
        if (earlier != null && !earlier.isComplete()) {
            return earlier;
        }
        long startNs = System.nanoTime();
        Future<Buffer> result = work.get();
        results.put(key, result);
        return result.onComplete(_ -> {
            if (System.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(POLL_MS)) {
                results.remove(key, result);
            } else {
                vertx.setTimer(KEPT_MS, _ -> results.remove(key, result));
            }
        });
    }

    /** Returns the request's encoded reply, or no bytes while it is still in progress. */
    Future<Buffer> poll(Buffer key) {
        Future<Buffer> result = results.get(key);
        if (result == null) {
            throw new ConsensusException("no such request is in progress");
        }
        Promise<Buffer> reply = Promise.promise();
        vertx.setTimer(POLL_MS, _ -> reply.tryComplete(Buffer.buffer()));
        result.map(Envelope::reply).otherwise(Envelope::errorReply).onSuccess(reply::tryComplete);
        return reply.future();
    }
}
