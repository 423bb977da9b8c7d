package dev.vedette.sentinel;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.testkit.RecordingLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A sentinel verticle with its log. */
record DeployedSentinel(SentinelVerticle verticle, RecordingLog log) {

    /** Deploys a sentinel from this configuration file. The file's directory becomes its working directory. */
    static Future<DeployedSentinel> deploy(Vertx vertx, Path file, Runnable listening) throws IOException {
        SentinelConfigReader.Outcome outcome =
                SentinelConfigReader.read(Files.readString(file), "", Objects.requireNonNull(file.getParent()));
        SentinelConfig config = assertInstanceOf(SentinelConfigReader.Outcome.Read.class, outcome)
                .config();
        RecordingLog log = new RecordingLog();
        SentinelVerticle verticle =
                new SentinelVerticle(new SentinelOptions(config, file, "sentinel", "test", listening, _ -> {}), log);
        return vertx.deployVerticle(verticle).map(new DeployedSentinel(verticle, log));
    }

    int port() {
        return verticle.port();
    }
}
