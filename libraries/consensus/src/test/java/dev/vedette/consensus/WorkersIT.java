package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkersIT {
    @Test
    void aHungDiskTakesABoundedNumberOfThreadsAndCalls() {
        Vertx vertx = Vertx.vertx();
        Workers workers = new Workers(vertx.getOrCreateContext());
        CountDownLatch disk = new CountDownLatch(1);
        try {
            List<Future<Thread>> accepted = Stream.generate(() -> workers.call(() -> {
                        disk.await();
                        return Thread.currentThread();
                    }))
                    .limit(5000)
                    .filter(call -> !call.failed())
                    .toList();
            disk.countDown();
            assertEquals(4 + 1024, accepted.size());
            assertEquals(
                    4, accepted.stream().map(call -> call.await()).distinct().count());
        } finally {
            workers.close();
            vertx.close().await();
        }
    }
}
