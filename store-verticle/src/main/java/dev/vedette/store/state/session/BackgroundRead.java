package dev.vedette.store.state.session;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A command's long read of a value on another thread, while its client is postponed. The value stays pinned until the read ends. */
public final class BackgroundRead implements Runnable {

    private final ValueMemory.Pin pin;
    private final Supplier<?> work;
    private final Runnable onDone;
    private final CompletableFuture<Object> result = new CompletableFuture<>();

    /** @param onDone runs on the reading thread */
    public BackgroundRead(Value value, Supplier<?> work, Runnable onDone) {
        this.pin = value.pin();
        this.work = work;
        this.onDone = onDone;
    }

    @Override
    public void run() {
        try (pin) {
            if (!result.isDone()) {
                result.complete(work.get());
            }
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError failure) {
            result.completeExceptionally(failure);
        }
        onDone.run();
    }

    /** Skips the read if it has not started. */
    public void cancel() {
        result.cancel(false);
    }

    public boolean isDone() {
        return result.isDone();
    }

    /** Returns the result of a read that is done, or throws its failure. */
    public Object result() {
        return result.join();
    }
}
