package dev.vedette.tools.backup;

import picocli.CommandLine.Mixin;

/** The options that select a running deployment to restore into. */
public final class RestoreTarget {

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    /** Creates the options for picocli to fill. */
    public RestoreTarget() {}

    /** There is no default address, because a restore deletes data. */
    public boolean isGiven() {
        return connection.host != null
                || connection.port != null
                || connection.socket != null
                || connection.masterName != null
                || !connection.sentinels.isEmpty();
    }

    public CredentialOptions access() {
        return connection.access;
    }

    public Connector connector() throws ToolException {
        connection.validate();
        return new Connector(connection);
    }

    public boolean isUnixSocket() {
        return connection.socket != null;
    }
}
