package dev.vedette.process.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Promise;
import io.vertx.core.spi.logging.LogDelegate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VertxLoggerTest {

    private static final String CONNECTION = "io.vertx.core.net.impl.ConnectionBase";

    @TempDir
    Path directory;

    private final List<Throwable> failures = new ArrayList<>();

    @BeforeEach
    void logToFile() throws IOException {
        ServerLog log = new ServerLog("process");
        log.writeTo(directory.resolve("log"));
        ProcessLog.install(log);
        ProcessLog.onFailure(failures::add);
    }

    @AfterEach
    void logAsBefore() {
        ProcessLog.install(new ServerLog("process"));
        ProcessLog.onFailure(thrown -> {});
    }

    private String logged() throws IOException {
        Path file = directory.resolve("log");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private static LogDelegate logger(String name) {
        return new VertxLogger.Factory().createDelegate(name);
    }

    @Test
    void whatACutBreaksIsNoWarning() throws IOException {
        logger(CONNECTION).error("reset", new IOException("Connection reset"));
        logger(CONNECTION).error("Connection reset");
        logger("io.vertx.core.eventbus.impl.clustered.OutboundConnection").warn("Connecting to server failed");
        logger("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager").error("left", new IllegalStateException());
        assertEquals("", logged());
    }

    @Test
    void aPromiseThatFailsTwiceIsAWarningUnlessASocketWriteFailedIt() throws Exception {
        Promise<Void> publish = Promise.promise();
        publish.fail("first");
        var twice = assertThrows(IllegalStateException.class, () -> publish.fail("second"));
        logger("ContextImpl").error("in our code", twice);
        String write =
                Class.forName("io.vertx.core.net.impl.DelegatingChannelPromise").getName();
        twice.setStackTrace(new StackTraceElement[] {new StackTraceElement(write, "tryFailure", null, 0)});
        logger("ContextImpl").error("in a write", twice);
        assertTrue(logged().contains("in our code"), logged());
        assertFalse(logged().contains("in a write"), logged());
    }

    @Test
    void aBugIsShownWithItsFrames() throws IOException {
        logger(CONNECTION).error("a bug", new IllegalStateException("why"));
        assertTrue(logged().contains("ConnectionBase: a bug"), logged());
        assertTrue(logged().contains("VertxLoggerTest"), logged());
    }

    @Test
    void aFullHeapIsNoticedWhereverItShows() throws IOException {
        OutOfMemoryError full = new OutOfMemoryError("Java heap space");
        logger("io.vertx.core.eventbus.impl.clustered.OutboundConnection").error("failed", full);
        assertFalse(logged().contains("VertxLoggerTest"), logged());
        assertEquals(List.of(full), failures);
    }
}
