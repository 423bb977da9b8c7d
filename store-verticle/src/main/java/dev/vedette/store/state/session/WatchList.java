package dev.vedette.store.state.session;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The keys that one client watches. Written only by {@code Watches}. */
public final class WatchList {
    public final List<WatchedKey> keys = new ArrayList<>();
    /** Keys that had already expired at the time of WATCH and have not been removed since. */
    public final Set<WatchedKey> expired = new LinkedHashSet<>();

    public boolean broken;
    public long heldBytes;
}
