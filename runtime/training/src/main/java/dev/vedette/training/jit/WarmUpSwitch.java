package dev.vedette.training.jit;

import dev.vedette.server.HostedServer;
import dev.vedette.store.config.ServerConfig;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the process's single warm-up according to the {@code warm-up} directive. Runs on the server's event
 * loop.
 */
public final class WarmUpSwitch {

    private final Consumer<String> progress;
    private final BooleanSupplier hasClients;
    private final System.Logger log;
    private @Nullable Thread thread;

    private WarmUpSwitch(Consumer<String> progress, BooleanSupplier hasClients, System.Logger log) {
        this.hasClients = hasClients;
        this.progress = progress;
        this.log = log;
    }

    /** Applies the directive now and after each CONFIG SET. */
    public static void install(ServerConfig config, HostedServer node, System.Logger log) {
        WarmUpSwitch warmUp = new WarmUpSwitch(node::warmUp, node.store()::isDataInUse, log);
        warmUp.apply(config);
        config.afterChange(() -> warmUp.apply(config), "warm-up");
    }

    private void apply(ServerConfig config) {
        boolean on = config.getBool("warm-up");
        Thread begun = thread;
        if (on && begun == null) {
            thread = WarmUp.begin(WarmUp.Profile.of(config), hasClients, progress, log);
        } else if (!on && begun != null && begun.isAlive()) {
            begun.interrupt();
            thread = null;
            progress.accept("off");
        }
    }
}
