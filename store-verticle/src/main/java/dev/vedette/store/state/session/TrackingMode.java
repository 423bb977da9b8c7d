package dev.vedette.store.state.session;

import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;

/** A client's CLIENT TRACKING settings. The fields are unsynchronized and owned by the event loop. */
public final class TrackingMode {
    /** BCAST: send invalidations for all keys that match a prefix, whether or not the client has read them. */
    public boolean broadcast;
    /** OPTIN: track keys only after CLIENT CACHING YES. */
    public boolean optIn;
    /** OPTOUT: do not track keys after CLIENT CACHING NO. */
    public boolean optOut;
    /** NOLOOP: send no invalidations for the client's own writes. */
    public boolean noLoop;
    /** REDIRECT: the ID of the client that receives the invalidations instead, or 0. */
    public long redirect;
    /** Whether CLIENT CACHING applies to the next command or transaction. */
    public boolean caching;
    /** Whether the REDIRECT target has disconnected. */
    public boolean redirectBroken;
    /** The BCAST key prefixes, in byte order. */
    public final Set<ByteKey> prefixes = new TreeSet<>((a, b) -> Arrays.compareUnsigned(a.bytes(), b.bytes()));

    /** Returns the heap bytes used by the prefixes. */
    public long heldBytes() {
        long bytes = 0;
        for (ByteKey prefix : prefixes) {
            bytes += prefix.heldBytes();
        }
        return bytes;
    }
}
