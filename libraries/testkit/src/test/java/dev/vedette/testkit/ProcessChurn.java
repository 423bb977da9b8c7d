package dev.vedette.testkit;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Starts short processes until it is closed. While it starts, each one holds copies of this JVM's sockets. */
public final class ProcessChurn implements AutoCloseable {

    private volatile boolean closed;
    private final FutureTask<Void> loop = new FutureTask<>(() -> {
        while (!closed) {
            Program.of("true").run();
        }
        return null;
    });

    public ProcessChurn() {
        Thread.ofPlatform().daemon().name("process-churn").start(loop);
    }

    /** Throws if a process could not be started. */
    @Override
    public void close() throws ExecutionException {
        closed = true;
        try {
            loop.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
