package dev.vedette.launcher.toolhost;

import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.server.HostedServer;
import dev.vedette.store.DataNotLoadedException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.tools.host.SourceFindings;
import dev.vedette.tools.host.TemporaryServer;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** A server inside a tool's process. It listens on no socket if its configuration has {@code port 0}. */
final class InProcessServer implements TemporaryServer {

    private final Vertx vertx = Vertx.vertx(ProcessVertx.options(1));
    private final CompletableFuture<Void> failed = new CompletableFuture<>();
    private final HostedServer node;

    /** Creates the server without starting it. Its warnings go to the log file. */
    InProcessServer(ServerConfig config, Path logFile) throws IOException {
        ServerLog log = new ServerLog("temporary");
        log.setLevel("warning");
        log.writeTo(logFile);
        ProcessLog.install(log);
        CompletableFuture<Void> failure = failed;
        ProcessLog.onFailure(failure::completeExceptionally);
        node = HostedServer.of(
                vertx, config, log, status -> failure.completeExceptionally(new IOException("the server exited")));
    }

    @Override
    public void start() {
        await(HostedServer::start);
    }

    @Override
    public void startAndShutDown() throws UnloadableDataException {
        try {
            await(server -> server.start().compose(loaded -> server.shutdown("TERM")));
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof DataNotLoadedException refused) {
                throw new UnloadableDataException(refused);
            }
            throw failure;
        }
    }

    @Override
    public void survey(RdbReader snapshot, SourceFindings findings) throws IOException {
        snapshot.read(new SourceData(ServerConfig.defaults(Path.of("")), this, findings));
    }

    /**
     * Runs an operation on the server and waits for its result.
     *
     * @throws CompletionException if the operation or the server fails
     */
    private <T> T await(Function<HostedServer, Future<T>> operation) {
        CompletableFuture<T> done = new CompletableFuture<>();
        var _ = failed.whenComplete((never, failure) -> done.completeExceptionally(failure));
        operation.apply(node).onComplete(done::complete, done::completeExceptionally);
        return done.join();
    }

    @Override
    public Reply call(List<String> command) throws IOException {
        RespDecoder decoder = new RespDecoder(1 << 20, 100_000);
        Buffer reply = await(server -> server.store().ask(command, "", ""));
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
