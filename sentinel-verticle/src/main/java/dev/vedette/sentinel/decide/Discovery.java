package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import dev.vedette.sentinel.decide.Effect.Level;
import dev.vedette.sentinel.decide.Info.Role;
import dev.vedette.sentinel.decide.Replica.Reconf;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Processes INFO replies: discovers replicas and detects role changes, restarts and failover progress. */
final class Discovery {

    /** The time for the known replicas to report that one of them is the master's successor, perhaps under another address. */
    private static final long SUCCESSOR_WAIT_MS = 1000;

    private Discovery() {}

    static void info(StepContext t, Event.InfoArrived event) {
        Master master = t.master(event.link().master());
        if (master == null) {
            return;
        }
        if (master.node().address().equals(event.link().address())) {
            t.put(ofMaster(t, master, event.info()));
        } else {
            Replica replica = master.replicas().get(event.link().address());
            if (replica != null) {
                t.put(ofReplica(t, master, replica, event.info()));
            }
        }
    }

    /** Stops monitoring a replica. */
    static Master forget(StepContext t, Master master, Replica replica) {
        Probing.closeBoth(t, replica.node().link(), master.linkTo(replica.address()));
        t.note("-slave", master, replica);
        t.save();
        return master.without(replica);
    }

    private static Master ofMaster(StepContext t, Master before, Info info) {
        Master master = before;
        MonitoredServer server = master.node();
        if (rebooted(server, info)) {
            t.report(Level.NOTICE, "+reboot", master, t.name(master));
            if (master.settings().rebootDownAfterMs() != 0) {
                master = master.rebooting(t.now());
            }
            master = LostData.restarted(t, master);
        }
        server = server.informed(info, t.now());
        if (info.role() != server.role()) {
            server = server.reporting(info.role(), t.now());
            reportRole(t, master, t.name(master), info.role() == Role.MASTER, info.role());
            master = Probing.askReplicas(t, master); // Another server may be the master now.
        }
        master = LostData.informed(t, master.with(server));
        if (info.role() == Role.MASTER) {
            master = master.withForgotten(List.of());
            for (Address address : info.replicas()) {
                master = AddressChanges.listed(t, master, address);
                master = add(t, master, address);
            }
        } else {
            master = findSuccessor(t, master);
        }
        HandoverSteps.abortIfStuck(t, master);
        // Reconcile replicas whose mismatch was seen before the master was known to be healthy.
        return t.state.tilt() ? master : Reconciliation.everyone(t, master);
    }

    /** Restores the replicas that SENTINEL RESET has removed, if the master turns out to be unable to list them again. */
    static Master recall(StepContext t, Master before) {
        MonitoredServer server = before.node();
        if (before.forgotten().isEmpty()
                || (server.role() == Role.MASTER
                        && !server.link().refused()
                        && server.link().silentMs(t.now()) <= before.settings().downAfterMs() / 2)) {
            return before;
        }
        Master master = before.withForgotten(List.of());
        for (Address address : before.forgotten()) {
            master = add(t, master, address);
        }
        return master;
    }

    private static Master add(StepContext t, Master before, Address address) {
        if (before.nodeAt(address) != null || before.nodeNamed(address) != null) {
            return before;
        }
        Replica replica = Replica.created(address, t.now());
        Master master = before.with(replica);
        t.note("+slave", master, replica);
        t.save();
        return master;
    }

    /**
     * Follows the chain of masters from a configured master that has become a replica, and monitors the first unknown server. An
     * election then adopts the chain's head; see {@link Selection#handedOverTo}.
     */
    private static Master findSuccessor(StepContext t, Master master) {
        if (master.quorum() != null || t.at.since(master.node().roleSinceMs()) < SUCCESSOR_WAIT_MS) {
            return master;
        }
        for (Replica replica : master.replicas()) {
            MonitoredServer server = replica.node();
            if (server.role() == Role.MASTER
                    && server.link().connected()
                    && server.contents()
                            .replid()
                            .equals(master.node().contents().replid())) {
                return master;
            }
        }
        Info info = master.node().info();
        for (int hops = 0; hops <= master.replicas().size() && info != null && info.master() != null; hops++) {
            MonitoredServer followed = master.nodeAt(info.master());
            if (followed == null) {
                // An address that has never worked may be a mistake. It is tried only if there is no other candidate.
                boolean plausible = info.masterLinkUp() || master.replicas().size() == 0;
                return plausible && !isMonitored(t, info.master()) ? add(t, master, info.master()) : master;
            }
            info = followed.info();
        }
        return master;
    }

    /** Returns true if the server belongs to any group. Two names for one master would fail it over independently. */
    private static boolean isMonitored(StepContext t, Address address) {
        for (Master master : t.state.masters()) {
            if (master.nodeAt(address) != null) {
                return true;
            }
        }
        return false;
    }

    private static Master ofReplica(StepContext t, Master before, Replica known, Info info) {
        Master master = before;
        MonitoredServer server = known.node();
        boolean rebooted = rebooted(server, info);
        if (rebooted) {
            t.note("+reboot", master, known);
        }
        server = server.informed(info, t.now());
        boolean roleChanged = info.role() != server.role();
        if (roleChanged) {
            server = server.reporting(info.role(), t.now());
        }
        Replica replica = known.with(server).with(reported(t, known.reported(), info, roleChanged));
        replica = ReplicaHistory.informed(t, master, known, replica);
        master = master.with(replica);
        if (roleChanged) {
            reportRole(t, master, t.name(master, replica), info.role() == Role.REPLICA, info.role());
        }
        if (rebooted) {
            master = FailoverSteps.replicaRestarted(t, master, replica);
            replica = Objects.requireNonNull(master.replicas().get(replica.address()));
        }
        if (t.state.tilt()) {
            return master;
        }
        master = Reconciliation.seen(master, replica);
        if (master.quorum() == null
                && replica.reconf() == Reconf.PROMOTED
                && info.role() == Role.MASTER
                && master.failover().state() == Failover.State.WAIT_PROMOTION) {
            return FailoverSteps.promotionSeen(
                    t, master, replica, master.failover().epoch());
        }
        if (info.role() == Role.REPLICA) {
            master = reconfigured(t, master, replica);
        }
        Replica now = master.replicas().get(replica.address());
        return now == null ? master : Reconciliation.replica(t, master, now);
    }

    private static Replica.Reported reported(StepContext t, Replica.Reported before, Info info, boolean roleChanged) {
        if (info.role() == Role.MASTER) {
            // Keep the values that the server reported as a replica, but update the offset.
            return new Replica.Reported(
                    before.master(),
                    before.masterSinceMs(),
                    before.linkUp(),
                    0,
                    before.priority(),
                    info.offset(),
                    before.announced());
        }
        Address master = info.master();
        boolean moved = roleChanged || !same(master, before.master());
        return new Replica.Reported(
                master,
                moved ? t.now() : before.masterSinceMs(),
                info.masterLinkUp(),
                info.masterLinkDownMs(),
                info.priority(),
                info.offset(),
                info.announced());
    }

    private static boolean same(@Nullable Address a, @Nullable Address b) {
        return a == null ? b == null : a.equals(b);
    }

    /** Advances a replica's reconfiguration state as it switches to the new master. */
    private static Master reconfigured(StepContext t, Master before, Replica known) {
        Master master = before;
        Replica replica = known;
        Address promoted = master.failover().promoted();
        if (replica.reconf() == Reconf.SENT
                && promoted != null
                && promoted.equals(replica.reported().master())) {
            replica = replica.with(Reconf.IN_PROGRESS, t.now());
            master = master.with(replica);
            t.note("+slave-reconf-inprog", master, replica);
        }
        if (replica.reconf() == Reconf.IN_PROGRESS && replica.reported().linkUp()) {
            replica = replica.with(Reconf.DONE, t.now());
            master = master.with(replica);
            t.note("+slave-reconf-done", master, replica);
        }
        return master;
    }

    private static boolean rebooted(MonitoredServer server, Info info) {
        return server.runId() != null && info.runId() != null && !server.runId().equals(info.runId());
    }

    private static void reportRole(StepContext t, Master master, String name, boolean asConfigured, Role role) {
        t.report(
                Level.VERBOSE,
                asConfigured ? "+role-change" : "-role-change",
                master,
                name + " new reported role is " + role.word());
    }

    /** Handles the first event: starts the timers of all instances restored from the config file. */
    static void started(StepContext t) {
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            master = master.with(MonitoredServer.created(master.node().address(), Role.MASTER, t.now()));
            for (int j = 0; j < master.replicas().size(); j++) {
                master = master.with(Replica.created(master.replicas().at(j).address(), t.now()));
            }
            for (int j = 0; j < master.sentinels().size(); j++) {
                KnownSentinel sentinel = master.sentinels().at(j);
                master = master.with(KnownSentinel.created(sentinel.runId(), sentinel.address(), t.now()));
            }
            t.put(master);
            t.report(
                    Level.WARNING,
                    "+monitor",
                    master,
                    t.name(master) + " quorum " + master.settings().quorum());
        }
        for (int i = 0; i < t.state.peers().size(); i++) {
            Peer peer = t.state.peers().at(i);
            t.state = t.state.with(peer.with(Link.created(t.now())));
        }
        t.state = t.state.ticked(t.now()).tilted(false, NEVER);
    }
}
