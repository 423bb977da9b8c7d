package dev.vedette.store.connection;

import dev.vedette.net.HostNames;
import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.topology.Endpoint;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens {@link PeerLink}s over TCP or TLS. Thread: the store's event loop. */
public final class PeerSockets implements PeerLink.Dialer {

    private final Vertx vertx;
    private final Supplier<@Nullable Encryption> encryption;
    private @Nullable NetClient client;

    /** @param encryption supplies the TLS configuration for new connections, or null for plaintext */
    public PeerSockets(Vertx vertx, Supplier<@Nullable Encryption> encryption) {
        this.vertx = vertx;
        this.encryption = encryption;
    }

    @Override
    public PeerLink open(Endpoint node, Consumer<String> failed) {
        if (client == null) {
            client = vertx.createNetClient(new NetClientOptions().setTcpNoDelay(true));
        }
        Link link = new Link(failed);
        Encryption now = encryption.get();
        HostNames.connect(client, node.host(), node.portFor(now != null))
                .compose(opened -> Encryption.secure(now, opened, node.host()))
                .onComplete(link::connected, failure -> link.fail(Encryption.reason(failure)));
        return link;
    }

    private static final class Link implements PeerLink {
        private final Consumer<String> failed;
        private final RespDecoder decoder = new RespDecoder();
        private final Queue<Consumer<Reply>> awaited = new ArrayDeque<>();
        private final Queue<Buffer> unsent = new ArrayDeque<>();
        private @Nullable NetSocket socket;
        private boolean closed;

        Link(Consumer<String> failed) {
            this.failed = failed;
        }

        void connected(NetSocket opened) {
            if (closed) {
                opened.close();
                return;
            }
            socket = opened;
            opened.handler(this::received);
            opened.exceptionHandler(failure -> fail(Encryption.reason(failure)));
            opened.closeHandler(gone -> fail("the connection was closed"));
            unsent.forEach(opened::write);
            unsent.clear();
        }

        @Override
        public void send(Consumer<Reply> replied, byte[]... command) {
            if (closed) {
                return;
            }
            awaited.add(replied);
            if (socket == null) {
                unsent.add(RespEncoder.command(command));
            } else {
                socket.write(RespEncoder.command(command));
            }
        }

        private void received(Buffer bytes) {
            decoder.feed(bytes);
            try {
                for (Reply reply = decoder.next(); reply != null && !closed; reply = decoder.next()) {
                    Consumer<Reply> replied = awaited.poll();
                    if (replied == null) {
                        fail("unexpected reply: " + reply.text());
                    } else {
                        replied.accept(reply);
                    }
                }
            } catch (RespFormatException foreign) {
                fail("the reply is not in the Redis protocol");
            }
        }

        void fail(String cause) {
            if (!closed) {
                close();
                failed.accept(cause);
            }
        }

        @Override
        public void close() {
            closed = true;
            if (socket != null) {
                socket.close();
            }
        }
    }
}
