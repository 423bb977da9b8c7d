package dev.vedette.store.connection;

import dev.vedette.commands.Args;
import dev.vedette.store.client.ClientRegistry;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.instance.Clock;
import dev.vedette.store.session.Connection;
import dev.vedette.store.session.Session;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-process client without a socket, which lives for one request and its reply. It serves the console's shell and
 * requests from the Hazelcast cluster. Thread: the store's event loop.
 */
public final class LocalClient implements Connection {

    private final Dispatcher dispatcher;
    private final Promise<Buffer> answer = Promise.promise();
    private @Nullable Session session;

    private LocalClient(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    private Session session() {
        return Objects.requireNonNull(session, "the session has not been created");
    }

    /**
     * Runs commands in order, stopping at the first error.
     *
     * @param commands any setup commands, such as AUTH, followed by the actual command
     * @param welcome initializes the session
     * @return the raw RESP2 reply to the last command, or the first error reply
     */
    public static Future<Buffer> run(
            Clock clock,
            ClientRegistry registry,
            Dispatcher dispatcher,
            Consumer<Session> welcome,
            List<Args> commands) {
        LocalClient client = new LocalClient(dispatcher);
        Session session = new Session(registry.nextId(), client, clock.tick());
        session.options.name = "console";
        client.session = session;
        welcome.accept(session);
        registry.add(session);
        for (Args args : commands) {
            session.replies().clear();
            if (!dispatcher.dispatch(session, args, null, 0, 0)) {
                client.end("the server's clients are paused");
                return client.answer.future();
            }
            if (session.replies().errors() > 0) {
                break;
            }
        }
        if (!session.isBlocked()) {
            client.flushSoon();
        }
        return client.answer.future();
    }

    private void end(String failure) {
        dispatcher.forget(session());
        answer.tryFail(failure);
    }

    @Override
    public boolean isInTask() {
        return true;
    }

    @Override
    public void flushSoon() {
        Session client = session();
        if (client.isBlocked()) {
            return;
        }
        Buffer bytes = Buffer.buffer(client.replies().toBytes());
        if (answer.tryComplete(bytes)) {
            dispatcher.forget(client);
        }
    }

    @Override
    public void closeAfterFlush() {
        flushSoon();
    }

    @Override
    public void closeNow() {
        end("the connection was closed by another client");
    }

    @Override
    public void resume() {}

    @Override
    public String remoteAddress() {
        return "127.0.0.1:0";
    }

    @Override
    public String localAddress() {
        return "127.0.0.1:0";
    }

    @Override
    public long pendingOutputBytes() {
        return 0;
    }

    @Override
    public long pendingInputBytes() {
        return 0;
    }
}
