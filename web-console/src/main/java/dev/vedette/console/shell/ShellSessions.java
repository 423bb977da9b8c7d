package dev.vedette.console.shell;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.UserId;
import dev.vedette.console.client.NodeSession;
import dev.vedette.messages.Message;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/** The open connections of browsers' shells. A lost connection is never replaced silently, because its database and transaction are gone with it. */
final class ShellSessions {
    /** An open page checks its session every few seconds, so only abandoned sessions expire. */
    static final long IDLE_MILLIS = 5 * 60_000;

    private static final int SESSIONS_MAX = 200;

    /** One shell's connection. Only its owner may use it. */
    static final class Session {
        final String id = UUID.randomUUID().toString();
        final ConnectionState state = new ConnectionState();
        final UserId owner;
        final NodeSession node;
        long usedMillis;

        private Session(UserId owner, NodeSession node) {
            this.owner = owner;
            this.node = node;
        }

        boolean isOpen() {
            return !node.connection().isClosed();
        }

        JsonObject json() {
            return state.json().put("id", id).put("open", isOpen());
        }
    }

    private final Map<String, Session> sessions = new HashMap<>();
    private final LongSupplier clock;

    ShellSessions(LongSupplier clock) {
        this.clock = clock;
    }

    /** Takes over a connection; closes it and throws a {@link Refusal} if there are too many. */
    Session add(UserId owner, NodeSession node) {
        if (sessions.size() >= SESSIONS_MAX) {
            node.close();
            throw new Refusal(429, Message.of("shell.too-many"));
        }
        Session session = new Session(owner, node);
        session.usedMillis = clock.getAsLong();
        sessions.put(session.id, session);
        node.connection().ended().onSuccess(closed -> sessions.remove(session.id));
        return session;
    }

    /** Returns the caller's open session that the request names, and postpones its expiry. */
    Optional<Session> find(ApiRequest request) {
        Optional<Session> found = Optional.ofNullable(sessions.get(request.text("session")))
                .filter(session -> session.owner.isSameUser(request.caller().user())
                        && session.node.id().equals(request.text("node")));
        found.ifPresent(session -> session.usedMillis = clock.getAsLong());
        return found;
    }

    void closeIdle() {
        List.copyOf(sessions.values()).stream()
                .filter(session -> clock.getAsLong() - session.usedMillis > IDLE_MILLIS)
                .forEach(session -> session.node.close());
    }
}
