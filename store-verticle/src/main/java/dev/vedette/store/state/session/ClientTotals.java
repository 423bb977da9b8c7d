package dev.vedette.store.state.session;

/** A client's totals for CLIENT LIST. */
public final class ClientTotals {
    public long receivedBytes;
    public long commands;
}
