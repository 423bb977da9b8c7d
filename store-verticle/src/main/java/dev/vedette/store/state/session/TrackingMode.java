package dev.vedette.store.state.session;

import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** A client's CLIENT TRACKING settings. Owned by the event loop. */
public final class TrackingMode {

    /** Approximate bookkeeping overhead per prefix, excluding its text. */
    public static final long PREFIX_BYTES = 400;

    /** BCAST: send invalidations for all keys that match a prefix, whether or not the client has read them. */
    public final boolean broadcast;
    /** OPTIN: track keys only after CLIENT CACHING YES. */
    public final boolean optIn;
    /** OPTOUT: do not track keys after CLIENT CACHING NO. */
    public final boolean optOut;
    /** NOLOOP: send no invalidations for the client's own writes. */
    public final boolean noLoop;
    /** REDIRECT: the ID of the client that receives the invalidations instead, or 0. */
    public final long redirect;

    private boolean caching;
    private boolean redirectBroken;
    private long heldBytes;
    private final Set<ByteKey> prefixes = new TreeSet<>((a, b) -> Arrays.compareUnsigned(a.bytes(), b.bytes()));

    /** @param options the names of the options without a value, in lower case */
    public TrackingMode(Set<String> options, long redirect) {
        broadcast = options.contains("bcast");
        optIn = options.contains("optin");
        optOut = options.contains("optout");
        noLoop = options.contains("noloop");
        this.redirect = redirect;
    }

    public void beginCaching() {
        caching = true;
    }

    public void endCaching() {
        caching = false;
    }

    public void breakRedirect() {
        redirectBroken = true;
    }

    /** Returns the BCAST key prefixes, in byte order. */
    public Set<ByteKey> prefixes() {
        return Collections.unmodifiableSet(prefixes);
    }

    public void addPrefix(ByteKey prefix) {
        heldBytes += prefixes.add(prefix) ? PREFIX_BYTES + prefix.bytes().length : 0;
    }

    /** Returns the heap bytes used by the prefixes. */
    public long heldBytes() {
        return heldBytes;
    }

    /** Whether CLIENT CACHING applies to the next command or transaction. */
    public boolean isCaching() {
        return caching;
    }

    /** Whether the REDIRECT target has disconnected. */
    public boolean isRedirectBroken() {
        return redirectBroken;
    }
}
