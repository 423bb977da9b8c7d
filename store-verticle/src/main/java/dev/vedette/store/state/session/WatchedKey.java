package dev.vedette.store.state.session;

/** A key in a database that a client watches or waits for. */
public record WatchedKey(int database, ByteKey key) {}
