package dev.vedette.vertx.impl;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.sentinel.SentinelVerticle;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A sentinel without process state. It votes over RESP and starts no Hazelcast member. */
public final class EmbeddedSentinel extends EmbeddedNode {

    private final Path configFile;
    private final Function<String, System.Logger> loggers;
    private @Nullable SentinelVerticle sentinel;
    private Login login = Login.NONE;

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
        SentinelConfig config = switch (SentinelConfigReader.read(new ConfigFile(configFile).read(), "", directory)) {
            case SentinelConfigReader.Outcome.Read read -> read.config();
            case SentinelConfigReader.Outcome.Refused refused ->
                throw new IOException(ByteText.decode(refused.error().message()).strip());
        };
        claimPort(config.anyPort());
        login = new Login(null, config.requirepass().orElse(null), false);
        NodeLogger log = new NodeLogger(loggers.apply("dev.vedette.sentinel." + config.anyPort()), this::isKilled);
        log.setLevel(config.logLevel());
        SentinelVerticle verticle = new SentinelVerticle(
                new SentinelOptions(config, configFile, EXECUTABLE, VERSION, () -> {}, status -> exit()), log);
        return verticle.deploy(context).onSuccess(deployed -> sentinel = verticle);
    }

    /** Sends commands to this sentinel's own address, logged in with its {@code requirepass}. Thread-safe. */
    Future<List<Reply>> query(Endpoint self, List<List<String>> commands, int timeoutMillis) {
        Promise<List<Reply>> replies = Promise.promise();
        execute(() -> {
            Client client = new Client(vertx, ClientOptions.connectingWithin(timeoutMillis));
            client.query(self, login, commands, timeoutMillis)
                    .onComplete(replies)
                    .eventually(client::close);
        });
        return replies.future();
    }

    @Override
    Future<Void> shutdown() {
        return Future.succeededFuture();
    }

    @Override
    Future<?> stopNode() {
        return sentinel == null ? Future.succeededFuture() : sentinel.stop();
    }
}
