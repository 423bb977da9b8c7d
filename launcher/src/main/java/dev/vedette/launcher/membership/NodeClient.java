package dev.vedette.launcher.membership;

import dev.vedette.wire.bus.NodeCommand;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** Passes requests from the cluster to the local node. Thread-safe. */
public interface NodeClient {

    /** Returns the text of {@code INFO everything}. */
    Future<String> info();

    /** Runs a command as a client would, and returns the raw RESP reply. */
    Future<Buffer> execute(NodeCommand command);
}
