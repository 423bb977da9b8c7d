package dev.vedette.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeoutException;

/** Like {@link Future#timeout}, but always on the caller's event loop and with a message that is fit for users. */
final class Timeouts {

    private Timeouts() {}

    static <T> Future<T> limit(Vertx vertx, long millis, Future<T> work) {
        Promise<T> result = Promise.promise();
        long timer = vertx.setTimer(Math.max(1, millis), late -> result.tryFail(new TimeoutException("timed out")));
        work.andThen(done -> vertx.cancelTimer(timer)).onComplete(result::tryComplete, result::tryFail);
        return result.future();
    }
}
