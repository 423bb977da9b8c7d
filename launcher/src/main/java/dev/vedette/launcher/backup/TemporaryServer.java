package dev.vedette.launcher.backup;

import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.log.ProcessLog;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.launcher.node.ServerNode;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** A server inside a tool's process. It listens on no socket if its configuration has {@code port 0}. */
final class TemporaryServer implements AutoCloseable {

    private final Vertx vertx = Vertx.vertx(NodeVertx.options(1));
    private final CompletableFuture<Void> failed = new CompletableFuture<>();
    private final ServerNode node;

    /** Creates the server without starting it. Its warnings go to the log file. */
    TemporaryServer(ServerConfig config, Path logFile) throws IOException {
        NodeLog log = new NodeLog("temporary");
        log.setLevel("warning");
        log.writeTo(logFile);
        ProcessLog.install(log);
        CompletableFuture<Void> failure = failed;
        ProcessLog.onFailure(failure::completeExceptionally);
        node = ServerNode.of(
                vertx, config, log, status -> failure.completeExceptionally(new IOException("the server exited")));
    }

    /** Creates a server without data or sockets in the staging directory, without starting it. */
    static TemporaryServer empty(Staging staging) throws IOException, FatalConfigException {
        Path directory = Files.createDirectory(staging.file("server"));
        return new TemporaryServer(
                ServerConfig.of(directory, "port 0", "save \"\""), Files.createFile(staging.file("log")));
    }

    /**
     * Runs an operation on the server and waits for its result.
     *
     * @throws CompletionException if the operation or the server fails
     */
    <T> T await(Function<ServerNode, Future<T>> operation) {
        CompletableFuture<T> done = new CompletableFuture<>();
        var _ = failed.whenComplete((never, failure) -> done.completeExceptionally(failure));
        operation.apply(node).onComplete(done::complete, done::completeExceptionally);
        return done.join();
    }

    /** Runs a command on the started server. The arguments have one byte per char. */
    Reply call(List<String> command) throws IOException {
        RespDecoder decoder = new RespDecoder(1 << 20, 100_000);
        Buffer reply = await(server -> server.client().execute(new NodeCommand(command, "", "")));
        decoder.feed(reply);
        try {
            return Objects.requireNonNull(decoder.next());
        } catch (RespFormatException invalid) {
            throw new IOException("invalid reply from the temporary server", invalid);
        }
    }

    @Override
    public void close() {
        vertx.close();
    }
}
