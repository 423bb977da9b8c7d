package dev.vedette.store.state.change;

import dev.vedette.topology.Group;
import dev.vedette.topology.Site;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.topology.StandbyPositions;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How the {@link Site} of a node's group restricts this server, and the fields of INFO about its standby and its continuous backup. */
public final class SiteState {
    private static final String READ_ONLY = "READONLY This group is a standby. Write to the active group.";
    private static final String LOADING = "LOADING This standby is copying the data of the active group";

    private final Map<String, Supplier<Map<String, String>>> nodeFields = new ConcurrentSkipListMap<>();
    private LongSupplier supersedingTerm = () -> 0;
    private Site site = Site.ALONE;
    private String period = "";
    private SlotSet slots = SlotSet.EMPTY;
    private boolean hasReaders;
    private StandbyPositions positions = StandbyPositions.NONE;
    private boolean loading;
    private boolean standbyLinked;
    private long standbyMillis;

    /** Sets the source of the other group's term, which the node may know before the map does. */
    public void watch(LongSupplier peerTerm) {
        supersedingTerm = peerTerm;
    }

    /** @param owned the slots of this server's shard */
    public void obey(@Nullable Group group, SlotSet owned) {
        site = group == null ? Site.ALONE : group.site();
        period = group == null ? "" : site.period(group.id());
        hasReaders = group != null && group.hasStreamReaders();
        slots = owned;
        standbyMillis = site.standby() ? 0 : standbyMillis;
        setPositions(positions);
    }

    /** Returns whether only the other group's stream may change the data. */
    public boolean isStandby() {
        return site.standby() || (site.hasPeer() && supersedingTerm.getAsLong() > site.term());
    }

    /** Returns whether the map makes the group a standby in this period, and gives this shard these slots. */
    public boolean follows(StandbyPosition position) {
        return site.standby()
                && position.period().equals(period)
                && position.slots().minus(slots).isEmpty();
    }

    /** See {@link Group#hasStreamReaders}. */
    public boolean hasReaders() {
        return hasReaders;
    }

    /** Returns the error for a client's command that depends on data, or null. */
    public @Nullable String refusal(boolean write) {
        return write && isStandby() ? READ_ONLY : loading ? LOADING : null;
    }

    /** Returns the positions that belong to the data, for a snapshot. */
    public StandbyPositions storedPositions() {
        return positions;
    }

    /** Returns the positions that are valid for this shard and period. */
    public StandbyPositions positions() {
        return positions.in(period).within(slots);
    }

    public void setPositions(StandbyPositions value) {
        positions = value;
        loading = site.standby() && !slots.isEmpty() && !positions().isComplete(site, slots);
    }

    /** Records the times that the connected links of a standby have reported. The last time stays when all are gone. */
    public void standbyLinks(Collection<Long> millis) {
        standbyLinked = !millis.isEmpty();
        standbyMillis = standbyLinked ? Collections.min(millis) : standbyMillis;
    }

    /** Adds the fields that a part of the node supplies, or removes them for null. Thread-safe. */
    public void report(String part, @Nullable Supplier<Map<String, String>> fields) {
        nodeFields.compute(part, (_, _) -> fields);
    }

    /** Returns the fields of INFO replication. */
    public Map<String, String> info(long nowMillis, boolean master) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (site.hasPeer() || site.term() > 0) {
            fields.put("site_role", isStandby() ? "standby" : "active");
            fields.put("site_term", Long.toString(site.term()));
        }
        if (site.standby() || (site.hasPeer() && master)) {
            long millis = site.standby() ? positions().millis(slots) : standbyMillis;
            fields.put(
                    "standby_lag_seconds", millis == 0 ? "-1" : Long.toString(Math.max(0, nowMillis - millis) / 1000));
        }
        if (site.hasPeer() && master && !site.standby()) {
            fields.put("standby_linked", standbyLinked ? "1" : "0");
        }
        nodeFields.values().forEach(part -> fields.putAll(part.get()));
        return fields;
    }
}
