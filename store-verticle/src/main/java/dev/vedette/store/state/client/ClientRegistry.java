package dev.vedette.store.state.client;

import dev.vedette.acl.DenialCounts;
import dev.vedette.store.state.session.Session;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All sessions by client ID, in connection order. */
public final class ClientRegistry {

    /** How often clients were denied access. */
    public final DenialCounts denials = new DenialCounts();

    private final Map<Long, Session> sessions = new LinkedHashMap<>();
    private long lastId;

    /** Allocates the next client ID. */
    public long nextId() {
        return ++lastId;
    }

    public void add(Session session) {
        sessions.put(session.id(), session);
    }

    public void remove(Session session) {
        sessions.remove(session.id());
    }

    /** Returns the client with the ID, or null. */
    public @Nullable Session get(long id) {
        return sessions.get(id);
    }

    public Collection<Session> all() {
        return sessions.values();
    }

    public int count() {
        return sessions.size();
    }
}
