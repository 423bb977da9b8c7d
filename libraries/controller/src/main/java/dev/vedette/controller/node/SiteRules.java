package dev.vedette.controller.node;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Definitions;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.ShardingProgress;
import dev.vedette.topology.Site;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.topology.StandbyReport;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which group of a pair is active. Each group changes only its own map, from what it knows of the other, so any step can be interrupted.
 *
 * <p>In a planned switch, the active group first becomes a standby of the next term, and its masters end their streams with a mark of that term.
 * The other group becomes active in that term once all its masters have committed those marks. A promotion starts the next term without that.
 * Methods that check an operator's command throw a {@link Refusal}, and return null if the group already is as wanted.
 *
 * @param peer the last known state of the other group, or null
 * @param reachable whether a node of that group replies now
 */
public record SiteRules(
        ClusterMap map, Group group, @Nullable PeerSite peer, boolean reachable) {
    /** A standby that is further behind could not catch up within a short pause. */
    private static final long SWITCH_LAG_MILLIS_MAX = 30_000;

    private Site site() {
        return group.site();
    }

    /** Returns the other group's state, unless another group has taken its addresses. */
    private @Nullable PeerSite known() {
        return peer != null && peer.groupId().equals(site().peerId()) ? peer : null;
    }

    /** Returns the term of the other group, or 0. If it is higher than this group's, no write may be accepted. */
    public long peerTerm() {
        PeerSite other = known();
        return other == null ? 0 : other.site().term();
    }

    /** Returns the group whose stream, users and indexes this one takes, or null. */
    public @Nullable PeerSite followed() {
        PeerSite other = known();
        if (other == null) {
            return null;
        }
        long ahead = other.site().term() - site().term();
        boolean leads = ahead > 0 || (ahead == 0 && !other.site().standby());
        return leads && site().standby() && other.site().peerId().equals(group.id()) ? other : null;
    }

    /** Returns whether this standby must ask the other group to record it. */
    public boolean needsPairing() {
        return site().standby()
                && peer != null
                && !peer.site().peerId().equals(group.id())
                && (site().peerId().isEmpty() || known() != null);
    }

    /** Returns whether the other group has stopped its writes, and waits for this one to take over. */
    public boolean isHandedOver() {
        PeerSite other = followed();
        return other != null && other.site().standby();
    }

    /** Returns the next change that the other group's state calls for, or null. */
    public @Nullable MapChange next(long nowMs) {
        if (peer != null
                && site().peerId().isEmpty()
                && site().standby()
                && peer.site().peerId().equals(group.id())) {
            return change(site().withPeer(peer.groupId(), peer.addresses()));
        }
        PeerSite other = known();
        if (other == null) {
            return null;
        } else if (!other.site().standby() && other.site().term() > site().term()) {
            return change(site().asStandby(other.site().term()));
        } else if (!other.addresses().isEmpty() && !other.addresses().equals(site().peers())) {
            return change(site().withPeer(other.groupId(), other.addresses()));
        }
        return followed() == null ? null : takeOver(other, nowMs);
    }

    private @Nullable MapChange takeOver(PeerSite other, long nowMs) {
        Map<String, String> users = new TreeMap<>(group.settings().users());
        users.replaceAll((name, rules) -> name.equals("default") ? rules : "");
        users.putAll(other.users());
        users.entrySet().removeAll(group.settings().users().entrySet());
        if (!users.isEmpty()) {
            Map.Entry<String, String> user = users.entrySet().iterator().next();
            String before = group.settings().users().getOrDefault(user.getKey(), "");
            return new MapChange.EditSettings(
                    new Group.Edit(group.revision() + 1, nowMs, true, user.getKey(), before, user.getValue()),
                    other.sentinelsUser());
        }
        Map<String, String> own = map.definitions().entries();
        Map<String, String> patch = new TreeMap<>(own);
        patch.replaceAll((_, _) -> "");
        patch.putAll(other.definitions());
        patch.entrySet().removeAll(own.entrySet());
        return patch.isEmpty()
                ? null
                : new MapChange.Define(
                        Map.of(), new Definitions(patch, map.shards().keySet()));
    }

    private MapChange change(Site next) {
        return new MapChange.SetSite(next, group.revision() + 1);
    }

    /** Returns the end of a planned switch, or null while a master of this group lacks a write. */
    public @Nullable MapChange activation(List<StandbyReport> masters) {
        PeerSite other = followed();
        if (other == null || !isHandedOver() || dataMillis(masters) == 0) {
            return null;
        }
        long term = other.site().term();
        if (masters.stream()
                .flatMap(master -> master.positions().all().stream())
                .anyMatch(position -> position.fencedTerm() != term)) {
            return null;
        }
        // Both groups now have the same data. A failover without a write quorum could still undo that.
        String period = other.site().period(other.groupId());
        List<StandbyPosition> origin = masters.stream()
                .filter(_ -> map.writeQuorum().enabled() && other.writeQuorum())
                .map(master -> new StandbyPosition(
                        period,
                        master.shardId(),
                        master.slots(),
                        master.replid(),
                        master.offset(),
                        0,
                        dataMillis(masters),
                        0))
                .toList();
        return change(site().asActive(term, origin));
    }

    /** Returns the time before which these masters have every write of the other group, or 0. */
    public static long dataMillis(List<StandbyReport> masters) {
        SlotSet reported = masters.stream().map(StandbyReport::slots).reduce(SlotSet.EMPTY, SlotSet::plus);
        return reported.equals(SlotSet.ALL)
                ? masters.stream()
                        .mapToLong(master -> master.positions().millis(master.slots()))
                        .min()
                        .orElse(0)
                : 0;
    }

    /** Checks that this standby can take over, before it asks the active group to stop its writes. */
    public void checkSwitch(List<StandbyReport> masters, long nowMs) {
        PeerSite other = followed();
        long millis = dataMillis(masters);
        if (!reachable) {
            throw new Refusal(
                    "The other group is unreachable, or refuses this one; see 'vedette status'. Only if it is lost, use 'vedette group promote'.");
        } else if (other == null) {
            throw new Refusal("This group does not follow the other one now. See 'vedette status'.");
        } else if (millis == 0) {
            throw new Refusal("This standby has not finished its full sync.");
        } else if (nowMs - millis > SWITCH_LAG_MILLIS_MAX && !isHandedOver()) {
            throw new Refusal("This standby is " + (nowMs - millis) / 1000
                    + " s behind, or the clocks differ. Let it catch up first.");
        }
    }

    /** Stops this group's writes for the standby that is in this term. */
    public @Nullable MapChange handOver(String standbyId, long standbyTerm) {
        if (!standbyId.equals(site().peerId())) {
            throw new Refusal("That group is not the standby of this one.");
        } else if (site().standby() && site().term() == standbyTerm + 1) {
            return null;
        } else if (site().standby() || site().term() != standbyTerm) {
            throw new Refusal("The roles have changed in the meantime.");
        } else if (map.sharded() && !ShardingProgress.of(map).ofShards().isEmpty()) {
            throw new Refusal("The active group is changing its number of shards. Wait until it has finished.");
        }
        return change(site().asStandby(standbyTerm + 1));
    }

    /** Makes this group active without the other's consent. */
    public @Nullable MapChange promote(List<StandbyReport> masters, boolean force) {
        if (!site().standby() && peerTerm() <= site().term()) {
            return null;
        } else if (reachable && known() != null && !force) {
            throw new Refusal(
                    "The other group is reachable. 'vedette group switch' loses no write; with --force, its latest writes are lost.");
        } else if (!force
                && !masters.stream().allMatch(master -> master.positions().isComplete(site(), master.slots()))) {
            throw new Refusal(
                    "This standby has not finished a full sync, so it has only a part of the data. Pass --force to accept that.");
        }
        // The groups take the terms in turn, so two promotions never start the same one. A standby's term is always the
        // other group's.
        PeerSite other = known();
        Site latest = other != null && other.site().term() > site().term() ? other.site() : null;
        return change(site().asActive(
                        latest == null ? site().term() + 1 : latest.term() + (latest.standby() ? 2 : 1), List.of()));
    }

    /** Records a standby. It replaces one that is gone. */
    public @Nullable MapChange pair(String standbyId, List<String> addresses, boolean sharded) {
        if (standbyId.equals(site().peerId())) {
            return null;
        } else if (site().standby()) {
            throw new Refusal("It is a standby itself.");
        } else if (sharded != map.sharded()) {
            throw new Refusal(
                    sharded
                            ? "It has no shards. Found the standby without --shards."
                            : "It is sharded. Found the standby with --shards.");
        } else if (hasRunningPeer()) {
            throw new Refusal("It has another standby, at " + String.join(", ", site().peers()) + ". Stop that first.");
        }
        return change(site().withPeer(standbyId, addresses));
    }

    private boolean hasRunningPeer() {
        PeerSite other = known();
        return reachable && other != null && other.site().peerId().equals(group.id());
    }

    /** Forgets a standby that is gone for good. */
    public @Nullable MapChange unpair() {
        if (site().standby()) {
            throw new Refusal("This group is the standby. Stop it, and run the command at the active group.");
        } else if (hasRunningPeer()) {
            throw new Refusal("The standby is running, and would register again. Stop it first.");
        }
        return site().hasPeer() ? change(site().withPeer("", List.of())) : null;
    }
}
