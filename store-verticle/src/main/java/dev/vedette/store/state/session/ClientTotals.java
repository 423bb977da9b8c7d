package dev.vedette.store.state.session;

/** A client's traffic: its totals for CLIENT LIST, and the facts that a failover or a shutdown needs. */
public final class ClientTotals {
    private long receivedBytes;
    private long commands;
    private boolean hasWritten;
    private boolean postponedWrite;
    private boolean usedData;

    public void received(int bytes) {
        receivedBytes += bytes;
    }

    public void countCommand() {
        commands++;
    }

    void wrote() {
        hasWritten = true;
    }

    public void postponed(boolean write) {
        postponedWrite = write;
    }

    /** Records a use of data on a former master. Returns whether it is the first. */
    public boolean useData() {
        boolean first = !usedData;
        usedData = true;
        return first;
    }

    public long receivedBytes() {
        return receivedBytes;
    }

    public long commands() {
        return commands;
    }

    /** Whether the client has run a command that may write. */
    public boolean hasWritten() {
        return hasWritten;
    }

    /** Whether the last command that a pause postponed may write to the dataset. */
    public boolean postponedWrite() {
        return postponedWrite;
    }

    /** Whether the client has used data on a former master. Not maintained on other servers. */
    public boolean usedData() {
        return usedData;
    }
}
