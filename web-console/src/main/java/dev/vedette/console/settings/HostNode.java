package dev.vedette.console.settings;

import org.jspecify.annotations.Nullable;

/** The {@code vedette node} in whose process a console runs. Passwords have one byte per char. */
public interface HostNode {

    /** Returns the node's current credentials for all servers and sentinels, or null if the console has its own. */
    @Nullable
    NodeLogin login();

    /** Returns whether this is the node's password. */
    boolean acceptsPassword(String password);

    /** Returns whether an operator has removed this host from the group. */
    boolean hasRemoved(String host);

    /** Receives the assessment once the console watches the group. */
    void attach(HealthSource health);
}
