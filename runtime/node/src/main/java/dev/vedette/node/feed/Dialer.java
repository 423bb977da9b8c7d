package dev.vedette.node.feed;

import dev.vedette.socket.RawConnection;
import java.io.IOException;

/** Opens a connection to a server at {@code host:port}, and logs in as the node. Thread-safe. */
@FunctionalInterface
public interface Dialer {
    RawConnection open(String address) throws IOException;
}
