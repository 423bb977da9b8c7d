package dev.vedette.store.config;

import dev.vedette.file.ConfigurationFile;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Orders the rewrites of a server's configuration file, so that older settings never replace newer ones. A sentinel requests
 * a rewrite during every failover, so it should not block the event loop. Call on the event loop.
 */
@ApiStatus.Internal
public final class ConfigSaver {

    private record Request(long number, ServerConfig config, List<String> accounts, boolean withDefaults) {}

    private final ServerConfig config;
    private final Supplier<List<String>> accounts;
    private final Executor workers;
    private final Executor loop;
    private long requests;
    /** The newest background request, until its outcome is known. */
    private @Nullable Request pending;
    /** The number of the request that the file reflects. Guarded by {@code this}. */
    private long saved;

    /** @param accounts returns the current ACL as {@code user} lines without the keyword */
    public ConfigSaver(ServerConfig config, Supplier<List<String>> accounts, Executor workers, Executor loop) {
        this.config = config;
        this.accounts = accounts;
        this.workers = workers;
        this.loop = loop;
    }

    /**
     * Saves the current settings and blocks until they are on disk.
     *
     * @param withDefaults whether to also write the directives that have their default value
     * @return null on success, or the reason for the failure
     */
    public @Nullable String save(boolean withDefaults) {
        return write(request(withDefaults));
    }

    /** Saves the current settings on a worker thread. {@code done} receives null or the reason, on the event loop. */
    public void saveInBackground(Consumer<@Nullable String> done) {
        Request request = request(false);
        pending = request;
        workers.execute(() -> {
            String reason;
            try {
                reason = write(request);
            } catch (RuntimeException | OutOfMemoryError e) {
                reason = e.toString(); // the client must not wait forever
            }
            String outcome = reason;
            loop.execute(() -> {
                if (pending != null && pending.number == request.number) {
                    pending = null;
                }
                done.accept(outcome);
            });
        });
    }

    /** Blocks until no background save is left, so that the process may exit. Returns null or the reason for a failure. */
    public @Nullable String finish() {
        return pending == null ? null : write(pending);
    }

    private Request request(boolean withDefaults) {
        return new Request(++requests, config.copy(), accounts.get(), withDefaults);
    }

    private synchronized @Nullable String write(Request request) {
        if (request.number <= saved) {
            return null;
        }
        try {
            ConfigRewriter.rewrite(request.config, request.accounts, request.withDefaults);
            saved = request.number;
            return null;
        } catch (IOException e) {
            return ConfigurationFile.reason(e);
        }
    }
}
