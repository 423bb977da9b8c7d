package dev.vedette.store.state.session;

/** A client's traffic: its totals for CLIENT LIST, and the facts that a failover or a shutdown needs. */
public final class ClientTotals {
    public long receivedBytes;
    public long commands;

    /** Whether the client has run a command that may write. */
    public boolean hasWritten;

    /** Whether the last command that a pause postponed may write to the dataset. */
    public boolean postponedWrite;

    /** Whether the client has used data on a former master. Not maintained on other servers. */
    public boolean usedData;

    /** When a former master first replied READONLY to the client, in Unix milliseconds, or 0. */
    public long firstReadOnlyMillis;
}
