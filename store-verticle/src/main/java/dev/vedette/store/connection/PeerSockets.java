package dev.vedette.store.connection;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint.Tcp;
import dev.vedette.net.HostPort;
import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.topology.Endpoint;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Vertx;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens {@link PeerLink}s over TCP or TLS. Thread: the store's event loop. */
public final class PeerSockets implements PeerLink.Dialer {

    private static final int CONNECT_MILLIS = 60_000;

    private final Client client;
    private final Supplier<@Nullable Encryption> encryption;

    /** @param encryption supplies the TLS configuration for new connections, or null for plaintext */
    public PeerSockets(Vertx vertx, Supplier<@Nullable Encryption> encryption) {
        this.client =
                new Client(vertx, ClientOptions.connectingWithin(CONNECT_MILLIS).withEncryption(encryption));
        this.encryption = encryption;
    }

    @Override
    public PeerLink open(Endpoint node, Consumer<String> failed) {
        Link link = new Link(failed);
        client.connect(new Tcp(new HostPort(node.host(), node.portFor(encryption.get() != null))))
                .onComplete(link::connected, link::lost);
        return link;
    }

    private static final class Link implements PeerLink {
        private final Consumer<String> failed;
        private final List<Runnable> unsent = new ArrayList<>();
        private @Nullable Connection connection;
        private boolean closed;

        Link(Consumer<String> failed) {
            this.failed = failed;
        }

        void connected(Connection opened) {
            if (closed) {
                opened.close();
                return;
            }
            connection = opened;
            opened.onMessage(reply -> fail("unexpected reply: " + reply.text()));
            opened.onLost(this::lost);
            unsent.forEach(Runnable::run);
            unsent.clear();
        }

        @Override
        public void send(Consumer<Reply> replied, byte[]... command) {
            if (connection != null) {
                connection.send(command).onSuccess(replied::accept);
            } else if (!closed) {
                unsent.add(() -> send(replied, command));
            }
        }

        void lost(Throwable cause) {
            fail(
                    cause instanceof ProtocolException
                            ? "the reply is not in the Redis protocol"
                            : Encryption.reason(cause));
        }

        private void fail(String cause) {
            if (!closed) {
                close();
                failed.accept(cause);
            }
        }

        @Override
        public void close() {
            closed = true;
            if (connection != null) {
                connection.closeGracefully();
            }
        }
    }
}
