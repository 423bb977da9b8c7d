package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Effect.Level;
import dev.vedette.sentinel.decide.LinkId.Channel;
import org.jspecify.annotations.Nullable;

/** Processes hello messages: discovers other sentinels and adopts newer epochs and master configurations. */
final class Hellos {

    private Hellos() {}

    static void hello(StepContext t, Event.HelloReceived event) {
        if (event.via() != null) {
            Probing.messageReceived(t, event.via());
        }
        Hello hello = event.hello();
        Master master = t.master(hello.master());
        Address address = hello.sender();
        if (hello.runId().equals(t.state.myId()) || master == null || address == null) {
            return;
        }
        QuorumView view = master.quorum();
        if (event.via() != null
                && view != null
                && view.needsReplicaOf(event.via().address())) {
            return; // A server outside the map may be Redis, which lets any user publish. Its hellos must add no voter.
        }
        KnownSentinel known = master.sentinels().get(hello.runId());
        if (known == null || !known.address().equals(address)) {
            register(t, master, known, hello.runId(), address);
        }
        master = require(t, hello.master());
        if (hello.currentEpoch() > t.state.currentEpoch()) {
            Election.newEpoch(t, master, hello.currentEpoch());
        }
        KnownSentinel sentinel = master.sentinels().get(hello.runId());
        // Redis relays anybody's hello. A server outside the group becomes the master only by a hello that a sentinel
        // sends directly.
        if (sentinel != null && (event.via() == null || isInGroup(master, hello.masterAddress()))) {
            sentinel = sentinel.withHello(hello.currentEpoch(), hello.configEpoch(), hello.masterAddress(), t.now());
            master = master.with(sentinel);
            master = Switch.adopt(t, master, hello.masterAddress(), hello.configEpoch(), t.name(master, sentinel));
            master = Switch.resolveEpochConflict(t, master, hello, t.name(master, sentinel));
        }
        t.put(master);
    }

    /** Returns true if this sentinel monitors the server, or one that replicates from it. */
    private static boolean isInGroup(Master master, Address server) {
        Info own = master.node().info();
        boolean followed = own != null && server.equals(own.master());
        for (Replica replica : master.replicas()) {
            followed |= server.equals(replica.reported().master());
        }
        return followed || master.nodeAt(server) != null || master.nodeNamed(server) != null;
    }

    /** Adopts a new configuration from the leader's bus announcement, which usually arrives before its hello. */
    static void switchAnnounced(StepContext t, Event.SwitchAnnounced event) {
        Master master = t.master(event.master());
        KnownSentinel leader = master == null ? null : master.sentinels().get(event.sentinel());
        if (master == null || leader == null) {
            return;
        }
        if (event.epoch() > t.state.currentEpoch()) {
            Election.newEpoch(t, master, event.epoch());
        }
        t.put(Switch.adopt(t, master, event.address(), event.epoch(), t.name(master, leader)));
    }

    /**
     * Registers a new sentinel, or a known sentinel's new address. Run IDs and addresses map one to one, so the hello
     * replaces any older entry with the same run ID or address.
     */
    private static void register(
            StepContext t, Master before, @Nullable KnownSentinel known, String runId, Address address) {
        Master master = before;
        if (known != null) {
            t.report(
                    Level.NOTICE,
                    "+sentinel-address-switch",
                    master,
                    t.name(master) + " ip " + address.shown(t.rules) + " port " + address.port() + " for " + runId);
        } else {
            for (KnownSentinel other : master.sentinels()) {
                if (other.address().equals(address)) {
                    t.report(Level.NOTICE, "+sentinel-invalid-addr", master, t.name(master, other));
                    forgetEverywhere(t, other.runId());
                    master = require(t, master.name());
                    break;
                }
            }
        }
        KnownSentinel met = known == null ? KnownSentinel.created(runId, address, t.now()) : known.at(address);
        master = master.with(met);
        if (known == null) {
            t.report(Level.NOTICE, "+sentinel", master, t.name(master, met));
        }
        t.put(master);
        t.save();
        Peer peer = t.state.peers().get(runId);
        if (peer == null) {
            t.state = t.state.with(new Peer(runId, address, Link.created(t.now())));
        } else if (!peer.address().equals(address)) {
            Probing.close(t, peer.link(), peer.linkId(), Channel.COMMAND);
            t.state = t.state.with(new Peer(runId, address, Link.created(t.now())));
            moveElsewhere(t, master, met);
        }
    }

    private static void moveElsewhere(StepContext t, Master here, KnownSentinel met) {
        int moved = 0;
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            KnownSentinel there = master.sentinels().get(met.runId());
            if (there != null && !there.address().equals(met.address())) {
                t.put(master.with(there.at(met.address())));
                moved++;
            }
        }
        if (moved > 0) {
            t.report(
                    Level.NOTICE,
                    "+sentinel-address-update",
                    here,
                    t.name(here, met) + " " + moved + " additional matching instances");
        }
    }

    private static void forgetEverywhere(StepContext t, String runId) {
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            t.put(master.with(master.sentinels().without(runId)));
        }
        prunePeers(t);
    }

    /** Closes and removes the links to sentinels that are no longer listed for any master. */
    static void prunePeers(StepContext t) {
        for (int i = t.state.peers().size() - 1; i >= 0; i--) {
            Peer peer = t.state.peers().at(i);
            boolean wanted = false;
            for (Master master : t.state.masters()) {
                wanted |= master.sentinels().has(peer.runId());
            }
            if (!wanted) {
                Probing.close(t, peer.link(), peer.linkId(), Channel.COMMAND);
                t.state = t.state.without(peer);
            }
        }
    }

    private static Master require(StepContext t, String name) {
        Master master = t.master(name);
        if (master == null) {
            throw new IllegalStateException("master " + name + " vanished within a step");
        }
        return master;
    }
}
