package dev.vedette.launcher.node;

import dev.vedette.launcher.membership.NodeClient;
import dev.vedette.store.StoreVerticle;
import dev.vedette.wire.bus.NodeCommand;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** Sends requests to the node's store from within the process, without a socket. */
final class InProcessClient implements NodeClient {

    private final StoreVerticle store;

    InProcessClient(StoreVerticle store) {
        this.store = store;
    }

    @Override
    public Future<String> info() {
        return store.info();
    }

    @Override
    public Future<Buffer> execute(NodeCommand command) {
        return store.ask(command.arguments(), command.user(), command.password());
    }
}
