package dev.vedette.store.session;

/** A client's totals for CLIENT LIST. */
public final class Traffic {
    public long receivedBytes;
    public long commands;
}
