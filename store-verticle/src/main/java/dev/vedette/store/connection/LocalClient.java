package dev.vedette.store.connection;

import dev.vedette.commands.Args;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.gate.HeldReplies;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * An in-process client without a socket, which lives for one request and its reply. It serves the console's shell and
 * requests from the Hazelcast cluster. Thread: the store's event loop.
 */
public final class LocalClient implements SessionTransport, HeldReplies.Outlet {

    private final Dispatcher dispatcher;
    private final Promise<Buffer> answer = Promise.promise();
    private final Buffer reply = Buffer.buffer();
    private final Session session;
    private final HeldReplies held;
    private final Queue<Args> commands = new ArrayDeque<>();
    private boolean submitted;

    private LocalClient(ReplyGate gate, Dispatcher dispatcher, long id, long nowMillis) {
        this.dispatcher = dispatcher;
        this.session = new Session(id, this, nowMillis);
        this.held = new HeldReplies(gate, session, this);
    }

    /**
     * Runs commands in order, stopping at the first error.
     *
     * @param commands any setup commands, such as AUTH, followed by the actual command
     * @param welcome initializes the session
     * @return the raw RESP2 reply to the last command, or the first error reply
     */
    public static Future<Buffer> run(
            ReplyGate gate,
            ServerClock clock,
            ClientRegistry registry,
            Dispatcher dispatcher,
            Consumer<Session> welcome,
            List<Args> commands) {
        LocalClient client = new LocalClient(gate, dispatcher, registry.nextId(), clock.tick());
        Session session = client.session;
        session.options.rename("console");
        client.held.begin();
        welcome.accept(session);
        registry.add(session);
        client.commands.addAll(commands);
        client.runCommands();
        return client.answer.future();
    }

    private void end(String failure) {
        session.setProgress(null);
        dispatcher.forget(session);
        answer.tryFail(failure);
    }

    @Override
    public boolean isInTask() {
        return true;
    }

    @Override
    public void flushSoon() {
        if (session.isBlocked() || session.isPostponed() || submitted) {
            return;
        }
        submitted = true;
        held.add(Unpooled.wrappedBuffer(session.replies().toBytes()));
        session.replies().clear();
        dispatcher.forget(session);
        if (held.submit(false)) {
            released();
        }
    }

    @Override
    public void replyAwaitsDisk(long sequence) {
        held.awaitConfirmation(sequence);
    }

    @Override
    public void passed(ByteBuf piece) {
        reply.appendBytes(ByteBufUtil.getBytes(piece));
    }

    @Override
    public void released() {
        answer.tryComplete(reply);
    }

    @Override
    public void discarded() {
        answer.tryFail("the reply was discarded; the command may have been executed");
    }

    @Override
    public void closeAfterFlush() {
        if (submitted || session.replies().length() > 0) {
            flushSoon();
        } else {
            end("the server closed the connection");
        }
    }

    @Override
    public void closeNow() {
        end("the connection was closed by another client");
    }

    @Override
    public void resume() {
        if (session.progress() != null) {
            runCommands();
        }
    }

    private void runCommands() {
        while (!commands.isEmpty() && session.replies().errors() == 0) {
            session.replies().clear();
            if (!dispatcher.dispatch(session, commands.element(), null, 0, 0)) {
                // A command that runs in slices continues later.
                if (session.progress() == null) {
                    end("the server's clients are paused");
                }
                return;
            }
            commands.remove();
        }
        flushSoon();
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1:0";
    }

    @Override
    public String localAddress() {
        return "127.0.0.1:0";
    }
}
