package dev.vedette.store.state.client;

import dev.vedette.acl.DenialCounts;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionObserver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All sessions by client ID, in connection order. */
public final class ClientRegistry implements SessionObserver {

    /** How often clients were denied access. */
    public final DenialCounts denials = new DenialCounts();

    private final Map<Long, Session> sessions = new LinkedHashMap<>();
    private final List<Session> unsettled = new ArrayList<>();
    private final Set<Session> postponed = new LinkedHashSet<>();
    private long lastId;

    /** Allocates the next client ID. */
    public long nextId() {
        return ++lastId;
    }

    public void add(Session session) {
        sessions.put(session.id(), session);
        session.observe(this);
        postponementChanged(session);
    }

    public void remove(Session session) {
        sessions.remove(session.id());
        postponed.remove(session);
        session.observe(SessionObserver.NONE);
    }

    @Override
    public void unsettled(Session session) {
        unsettled.add(session);
    }

    @Override
    public void postponementChanged(Session session) {
        if (session.isPostponed()) {
            postponed.add(session);
        } else {
            postponed.remove(session);
        }
    }

    /** Returns the live list of sessions whose count may be outdated. It may contain disconnected ones. */
    List<Session> unsettled() {
        return unsettled;
    }

    /** Returns a copy of the postponed sessions, in the order of their postponement. */
    List<Session> postponed() {
        return List.copyOf(postponed);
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
