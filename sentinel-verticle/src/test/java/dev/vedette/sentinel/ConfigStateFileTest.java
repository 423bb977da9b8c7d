package dev.vedette.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.net.FailureClock;
import dev.vedette.sentinel.act.EffectQueue;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigStateFileTest {

    private static final int SOON_S = 20;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private final CountDownLatch finished = new CountDownLatch(1);

    @TempDir
    Path directory;

    @AfterEach
    void end() throws Exception {
        finished.countDown();
        vertx.close().toCompletionStage().toCompletableFuture().get(SOON_S, TimeUnit.SECONDS);
    }

    private void perform(Effect effect) {
        if (effect instanceof Effect.Report report) {
            events.add(report.type() + " " + report.text());
        } else if (effect instanceof Effect.Reply reply) {
            events.add(reply.outcome().toString());
        }
    }

    private String next() throws InterruptedException {
        return String.valueOf(events.poll(SOON_S, TimeUnit.SECONDS));
    }

    @Test
    void goesOnByItselfWhenTheFileCanBeWrittenAgain() throws Exception {
        // A directory at the file's path makes every write fail, even for root.
        Path path = Files.createDirectory(directory.resolve("sentinel.conf"));
        SentinelConfigReader.Outcome.Read read = assertInstanceOf(
                SentinelConfigReader.Outcome.Read.class,
                SentinelConfigReader.read("port 0\nbind 127.0.0.1\n", "", directory));
        System.Logger log = System.getLogger("test");
        RuntimeState runtime = new RuntimeState(read.config(), FailureClock.SYSTEM);
        Decider decider = new Decider(runtime, log);
        ConfigStateFile file = new ConfigStateFile(vertx, path, runtime, () -> List.of(), decider, log);
        vertx.runOnContext(v -> {
            // A stalled Hazelcast call occupies the context's queue like this.
            vertx.executeBlocking(() -> finished.await(2 * SOON_S, TimeUnit.SECONDS));
            decider.begin(new EffectQueue(file::save, this::perform));
            decider.submit(Event.Started::new);
            decider.submit(at -> new Event.FlushConfig(at, 1));
        });
        assertEquals("+cannot-vote #the configuration file cannot be saved: Is a directory", next());
        assertTrue(next().contains("Failed to save config file"));
        Files.delete(path);
        assertEquals("-cannot-vote #the configuration file can be saved again", next());
        assertTrue(Files.readString(path)
                .contains("sentinel myid " + runtime.state().myId()));

        file.close();
        assertEquals("the sentinel has stopped", file.save().cause().getMessage());
    }
}
