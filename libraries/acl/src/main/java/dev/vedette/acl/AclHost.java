package dev.vedette.acl;

import java.nio.file.Path;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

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

    /** Returns the memory limit of the ACL LOG, whatever its configured length. */
    default long logBytesMax() {
        return Runtime.getRuntime().maxMemory() / 64;
    }

    /** Returns the error reply, with its code, if the users cannot grow by {@code moreBytes}. Otherwise returns null. */
    default @Nullable String memoryRefusal(long heldBytes, long moreBytes) {
        return null;
    }
}
