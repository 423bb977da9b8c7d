package dev.vedette.vertx;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.vertx.impl.EmbeddedSentinel;
import dev.vedette.vertx.impl.EmbeddedServer;
import io.vertx.core.Deployable;
import java.nio.file.Path;

/**
 * Creates verticles for {@code Vertx.deployVerticle}. Deploy each once, with the default threading model. A verticle
 * that receives SHUTDOWN undeploys itself.
 *
 * <pre>{@code
 * vertx.deployVerticle(VedetteVerticles.server(new ServerOptions().setPort(6380).setDirectory(data)));
 * }</pre>
 */
public final class VedetteVerticles {

    private VedetteVerticles() {}

    /**
     * Returns a server. Its deployment succeeds once the data is loaded, and fails if the configuration is invalid or
     * the port is in use. Undeploying it shuts it down gracefully, saving the data if it is configured to.
     */
    public static Deployable server(ServerOptions options) {
        Path directory = options.getDirectory().toAbsolutePath();
        String text = "bind 127.0.0.1\nport " + options.getPort() + "\n" + String.join("\n", options.getConfig());
        return new EmbeddedServer(
                () -> ServerConfig.parse(null, ByteText.encode(text), directory, false),
                System::getLogger,
                () -> 0,
                () -> {});
    }

    /**
     * Returns a sentinel.
     *
     * @param configFile its sentinel.conf, which it rewrites; relative paths in it start at the file's directory
     */
    public static Deployable sentinel(Path configFile) {
        return new EmbeddedSentinel(configFile.toAbsolutePath(), System::getLogger, () -> {});
    }
}
