package dev.vedette.store.state.session;

/** Keeps totals and lists of sessions up to date, so that nothing has to visit every client. */
public interface SessionObserver {

    SessionObserver NONE = new SessionObserver() {};

    /** Called when the session's buffers or state may change, and then not again until {@link Session#settle}. */
    default void unsettled(Session session) {}

    /** Called when {@link Session#isPostponed} has changed. */
    default void postponementChanged(Session session) {}
}
