package dev.vedette.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client of a {@link MemoryServer}: commands in, replies out, no socket. */
public final class MemoryClient implements SessionTransport {

    private final MemoryServer server;
    private final Session session;
    private final RespDecoder decoder = new RespDecoder();
    private final Deque<byte[][]> unread = new ArrayDeque<>();
    private boolean closed;
    private boolean running;

    MemoryClient(MemoryServer server) {
        this.server = server;
        this.session =
                new Session(server.store.clients.registry.nextId(), this, server.store.instance.clock.nowMillis());
        server.store.users.resetToDefaultUser(session);
        server.store.clients.registry.add(session);
    }

    public Session session() {
        return session;
    }

    /** Sends a command and returns its reply, or null if the client blocks. */
    public @Nullable Reply command(String... words) {
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            bytes[i] = words[i].getBytes(StandardCharsets.ISO_8859_1);
        }
        return command(bytes);
    }

    /** Sends a command and returns its reply, or null if the client blocks. */
    public @Nullable Reply command(byte[]... words) {
        unread.add(words);
        run();
        if (server.store.dataset.persistence.load.isBlocking()) {
            server.await(() -> !server.store.dataset.persistence.load.isBlocking());
        }
        return next();
    }

    /** Runs the event loop, without advancing the clock, until the next reply arrives. */
    public Reply awaitNext() {
        Eventually.holds("a reply has arrived", () -> {
            server.runPosted();
            assertTrue(session.replies().length() > 0);
        });
        return Objects.requireNonNull(next());
    }

    /** A command that blocks and completes at once resumes its own client, which must not dispatch it again. */
    private void run() {
        if (!running) {
            running = true;
            try {
                runUnread();
            } finally {
                running = false;
            }
        }
    }

    private void runUnread() {
        while (!unread.isEmpty() && !session.isBlocked() && !closed && !session.isClosing()) {
            server.store.instance.clock.tick();
            byte[] encoded = RespEncoder.commandBytes(unread.getFirst());
            session.touch(server.store.instance.clock.nowMillis());
            if (!server.dispatcher.dispatch(session, Args.of(unread.getFirst()), encoded, 0, encoded.length)) {
                return;
            }
            unread.removeFirst();
        }
    }

    /** Returns the next unread reply or message, or null. */
    public @Nullable Reply next() {
        decoder.feed(Buffer.buffer(session.replies().toBytes()));
        session.replies().clear();
        try {
            return decoder.next();
        } catch (RespFormatException bad) {
            throw new AssertionError(bad);
        }
    }

    /** Returns all unread replies and messages. */
    public List<Reply> all() {
        List<Reply> all = new ArrayList<>();
        for (Reply reply = next(); reply != null; reply = next()) {
            all.add(reply);
        }
        return all;
    }

    /** Whether the server closed the connection. */
    public boolean isClosed() {
        return closed;
    }

    /** Disconnects. */
    public void close() {
        if (!closed) {
            closed = true;
            server.dispatcher.forget(session);
        }
    }

    @Override
    public void flushSoon() {}

    @Override
    public void closeAfterFlush() {
        close();
    }

    @Override
    public void closeNow() {
        close();
    }

    @Override
    public void resume() {
        run();
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1:" + (50000 + session.id());
    }

    @Override
    public String localAddress() {
        return "127.0.0.1:6379";
    }
}
