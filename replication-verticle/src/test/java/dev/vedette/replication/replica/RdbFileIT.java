package dev.vedette.replication.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.AtomicFile;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.filesystem.FaultyFileSystem;
import dev.vedette.testkit.filesystem.StoredFileContract;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full sync's temporary file on a full or failing disk. */
class RdbFileIT {

    @Test
    void aFailedWriteIsReportedAndNeverReplacesTheDump(@TempDir Path home) throws IOException {
        Program.Result result = Program.java(Sweep.class, FaultyFileSystem.JVM_OPTION, "-XX:TieredStopAtLevel=1")
                .in(home)
                .run();
        assertEquals(0, result.status(), result.output());
    }

    /** Runs in a JVM of its own, because Vert.x uses the default file system. */
    static final class Sweep {
        private static final int PIECES = 3;

        private Sweep() {}

        static void main() throws IOException {
            Vertx vertx = Vertx.vertx();
            try {
                StoredFileContract.check(
                        Path.of("").toAbsolutePath(),
                        (directory, version) ->
                                AtomicFile.publish(receive(vertx, directory, version), directory.resolve("dump.rdb")),
                        directory -> StoredFileContract.text(directory.resolve("dump.rdb")));
            } finally {
                vertx.close().await();
            }
        }

        /** Handles the file as {@link FullSync} does. */
        private static Path receive(Vertx vertx, Path directory, int version) throws IOException {
            String name = "temp.rdb";
            Promise<Void> written = Promise.promise();
            Promise<Void> ended = Promise.promise();
            vertx.runOnContext(_ -> {
                RdbFile file = RdbFile.create(vertx, directory.toString(), name, () -> {}, written::tryFail);
                written.future().recover(_ -> file.abandon()).onComplete(ended);
                send(vertx, file, "version " + version, PIECES, written);
            });
            ended.future()
                    .timeout(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .await();
            if (written.future().failed()) {
                throw new IOException(written.future().cause());
            }
            return directory.resolve(name);
        }

        private static void send(Vertx vertx, RdbFile file, String piece, int count, Promise<Void> written) {
            if (count == 0) {
                file.complete().onComplete(written::tryComplete, written::tryFail);
            } else if (!written.future().isComplete()) {
                assertTrue(file.write(Buffer.buffer(piece + count)));
                vertx.setTimer(1, _ -> send(vertx, file, piece, count - 1, written));
            }
        }
    }
}
