package dev.vedette.controller.agent;

import dev.vedette.controller.Platform;
import dev.vedette.topology.quorum.Blocker;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * Waits until a master has released the replies to the commands that have run so far. A change of role discards held
 * replies, so a planned one comes after this wait.
 */
record Drain(Platform platform, Store store, QuorumDriver driver, long deadlineMs) {

    private static final long CHECK_MS = 2;

    /** Completes with false at the deadline. */
    Future<Boolean> start() {
        // A round that is still open ends after the current offset. It has been closed once that offset is committed.
        return commitOfStream().compose(done -> done ? commitOfStream() : Future.succeededFuture(false));
    }

    private Future<Boolean> commitOfStream() {
        if (!mayRelease()) {
            return Future.succeededFuture(true);
        }
        Promise<Boolean> outcome = Promise.promise();
        await(store.offset(), store.replies().awaitedConfirmation(), outcome);
        return outcome.future();
    }

    private void await(long offset, long confirmation, Promise<Boolean> outcome) {
        platform.after(
                CHECK_MS,
                () -> store.betweenScripts(() -> {
                    boolean drained = !mayRelease()
                            || (driver.committed() >= offset && !store.replies().awaits(confirmation));
                    if (drained || platform.nowMs() >= deadlineMs) {
                        outcome.complete(drained);
                    } else {
                        await(offset, confirmation, outcome);
                    }
                }));
    }

    /** A master that has stopped committing must stay replaceable. */
    private boolean mayRelease() {
        return store.replies().areHeld()
                && driver.state().blocker() != Blocker.TOO_FEW_COPIES
                && store.replies().overdueMs(platform.nowMs()) == 0
                && driver.blockedMs() < store.replies().timeoutMs();
    }
}
