package dev.vedette.store.state.instance;

import dev.vedette.wire.tls.Reloadable;
import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of the listening sockets, as far as commands need it. Written only by {@code ClientServer}. */
public final class Endpoints {
    /** Completes when the server is listening on the addresses from the last CONFIG SET. */
    public Future<?> listening = Future.succeededFuture();
    /** Returns the certificates in use, or null without TLS. */
    public Supplier<@Nullable Reloadable> encryption = () -> null;
}
