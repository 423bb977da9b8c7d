package dev.vedette.keyspace;

/** How a lookup handles an expired entry. */
public enum ExpiryMode {
    /** Removes the entry and notifies the listener. Used on a master. */
    DELETE,
    /** Reports the key as missing but keeps it. Used on a replica, which waits for its master's DEL. */
    HIDE,
    /** Treats the entry as live. Used for commands from the master and while loading. */
    IGNORE
}
