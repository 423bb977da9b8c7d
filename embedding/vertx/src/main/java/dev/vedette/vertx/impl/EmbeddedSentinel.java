package dev.vedette.vertx.impl;

import dev.vedette.assembly.SentinelAssembly;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.sentinel.serve.HostProcess;
import dev.vedette.syntax.ByteText;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisOptions;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A sentinel without process state. It votes over RESP and starts no Hazelcast member. */
public final class EmbeddedSentinel extends EmbeddedNode {

    private final Path configFile;
    private final Function<String, System.Logger> loggers;
    private @Nullable SentinelAssembly sentinel;
    private @Nullable String password;

    /**
     * Creates an undeployed sentinel.
     *
     * @param configFile the absolute path of sentinel.conf
     * @param loggers returns the logger with a given name
     * @param exited called after the sentinel has undeployed itself
     */
    public EmbeddedSentinel(Path configFile, Function<String, System.Logger> loggers, Runnable exited) {
        super(exited);
        this.configFile = configFile;
        this.loggers = loggers;
    }

    @Override
    Future<?> startNode() throws Exception {
        Path directory = Objects.requireNonNull(configFile.getParent());
        SentinelConfig config = SentinelConfigReader.load(configFile, "", directory);
        claimPort(config.anyPort());
        password = config.requirepass().map(ByteText::decode).orElse(null);
        NodeLogger log = new NodeLogger(loggers.apply("dev.vedette.sentinel." + config.anyPort()), this::isKilled);
        log.setLevel(config.logLevel());
        sentinel = new SentinelAssembly(
                new SentinelOptions(config, configFile, EXECUTABLE, VERSION, () -> {}, status -> exit()),
                log,
                HostProcess.NONE);
        return sentinel.startOn(context);
    }

    /** Runs a query on a new connection to this sentinel, logged in with its {@code requirepass}. Thread-safe. */
    <T> Future<T> query(int port, Function<RedisAPI, Future<T>> query, int timeoutMillis) {
        Promise<T> result = Promise.promise();
        context.runOnContext(_ -> {
            RedisOptions options = new RedisOptions()
                    .setConnectionString("redis://" + Plan.HOST + ":" + port)
                    .setPassword(password)
                    .setClientId(false);
            Redis client = Redis.createClient(vertx, options);
            client.connect()
                    .map(connection -> RedisAPI.api(connection.exceptionHandler(result::tryFail)))
                    .compose(query)
                    .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                    .onComplete(result::tryComplete, result::tryFail)
                    .eventually(client::close);
        });
        return result.future();
    }

    @Override
    Future<?> stopNode() {
        return sentinel == null ? Future.succeededFuture() : sentinel.stop();
    }
}
