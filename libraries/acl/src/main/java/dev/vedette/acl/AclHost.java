package dev.vedette.acl;

import java.nio.file.Path;
import java.util.Collection;

/** The server that an {@link Acl} protects. Settings are read on each use, so CONFIG SET takes effect immediately. */
public interface AclHost {

    /** Returns a copy of the connected clients. */
    Collection<? extends AclClient> clients();

    /** Returns the time in Unix milliseconds. */
    long nowMillis();

    /** Returns a directive's value in CONFIG GET format. */
    String setting(String directive);

    /** Returns the server's counters of denials. */
    DenialCounts denials();

    /** Resolves a path from the configuration. */
    Path resolve(String path);
}
