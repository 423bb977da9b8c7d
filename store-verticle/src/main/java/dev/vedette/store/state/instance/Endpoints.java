package dev.vedette.store.state.instance;

import dev.vedette.wire.tls.Reloadable;
import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of the listening sockets, as far as commands need it. Written only by {@code ClientServer}. */
public final class Endpoints {
    private Future<?> listening = Future.succeededFuture();
    private Supplier<@Nullable Reloadable> encryption = () -> null;

    public void attachTls(Supplier<@Nullable Reloadable> current) {
        encryption = current;
    }

    public void rebinding(Future<?> bound) {
        listening = bound;
    }

    /** Returns the certificates in use, or null without TLS. */
    public @Nullable Reloadable encryption() {
        return encryption.get();
    }

    /** Completes when the server is listening on the addresses from the last CONFIG SET. */
    public Future<?> listening() {
        return listening;
    }
}
