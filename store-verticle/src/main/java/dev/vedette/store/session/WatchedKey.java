package dev.vedette.store.session;

/** A key in a database that a client watches or waits for. */
public record WatchedKey(int database, ByteKey key) {}
