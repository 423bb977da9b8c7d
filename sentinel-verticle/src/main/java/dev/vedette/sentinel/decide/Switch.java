package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

/**
 * Changes a master's address, at the end of this sentinel's failover or when a newer configuration arrives. The other
 * servers become replicas of the new master, and down states and votes are reset.
 *
 * <p>Unlike in Redis, working connections stay open, so the new master is monitored without a gap.
 */
final class Switch {

    private Switch() {}

    /** Reports +switch-master if the addresses differ. Called once for each change of {@link Master#currentAddress}. */
    static void report(StepContext t, Master before, Address from, Address to) {
        if (!from.equals(to)) {
            t.report(
                    Effect.Level.WARNING,
                    "+switch-master",
                    before,
                    before.name() + " " + from.shown(t.rules) + " " + from.port() + " " + to.shown(t.rules) + " "
                            + to.port());
        }
    }

    /** Switches the master to {@code address} under the given configuration epoch. */
    static Master to(StepContext t, Master before, Address address, long configEpoch) {
        Address old = before.node().address();
        report(t, before, before.sentinels().size() > 0 ? before.currentAddress() : old, address);
        Replica chosen = before.replicas().get(address);
        Link link = chosen == null ? Link.created(t.now()) : linkToSuccessor(t, before, chosen.node());
        if (old.equals(address)) {
            link = before.node().link().resetFailureTimers(t.now());
        }
        Roster<String, KnownSentinel> sentinels = before.sentinels();
        for (int i = 0; i < sentinels.size(); i++) {
            sentinels = sentinels.with(sentinels.at(i).withoutDownReport(NEVER));
        }
        Master master = Master.created(
                        before.name(),
                        before.settings(),
                        MonitoredServer.created(address, Info.Role.MASTER, t.now())
                                .with(link),
                        configEpoch,
                        new Vote(null, before.vote().epoch()))
                .with(sentinels)
                .withPreviousFailover(before.previousFailover())
                .withQuorum(before.quorum())
                .deposing(old.equals(address) ? null : old);
        for (Replica replica : before.replicas()) {
            if (replica.address().equals(address)) {
                continue;
            }
            if (replica.address().sameName(address)) {
                Discovery.forget(t, before, replica);
            } else {
                master = add(t, master, again(t, replica));
            }
        }
        if (!old.equals(address)) {
            Replica former = Replica.created(old, t.now())
                    .with(before.node())
                    .with(new Replica.LastSync(before.node().contents().replid(), t.now(), false));
            master = add(t, master, again(t, former));
        }
        t.save();
        master = master.with(Probing.askInfo(t, master, master.node()));
        master = Probing.sendHelloToAll(t, master);
        return Probing.askReplicas(t, master);
    }

    /** Reconnects to a server that was down, because TCP's back-off can outlast a partition by more than down-after. */
    private static Link linkToSuccessor(StepContext t, Master master, MonitoredServer server) {
        Link link = server.link();
        if (server.health().down()) {
            link = Probing.closeBoth(t, link, master.linkTo(server.address()));
        }
        return link.resetFailureTimers(t.now());
    }

    /** Returns a replica with fresh state that keeps its connections, priority, offset and last sync. */
    private static Replica again(StepContext t, Replica before) {
        Replica replica = Replica.created(before.address(), t.now());
        Replica.Reported reported = before.reported();
        return replica.with(replica.node().with(before.node().link().resetFailureTimers(t.now())))
                .with(before.lastSync())
                .with(new Replica.Reported(
                        null, t.now(), false, 0, reported.priority(), reported.offset(), reported.announced()));
    }

    private static Master add(StepContext t, Master master, Replica replica) {
        Master grown = master.with(replica);
        t.note("+slave", grown, replica);
        return grown;
    }

    /**
     * Resolves a conflict between two configurations with the same epoch. Elections cannot cause this, but SENTINEL
     * FAILOVER can, because it may proceed without a majority. Redis never resolves the conflict. Here the address
     * reported recently by more sentinels wins; on a tie, the higher address wins.
     */
    static Master resolveEpochConflict(StepContext t, Master master, Hello hello, String from) {
        Address mine = master.currentAddress();
        Address other = hello.masterAddress();
        if (master.quorum() != null
                || hello.configEpoch() != master.configEpoch()
                || hello.configEpoch() == 0
                || other.equals(mine)
                || other.sameName(mine)) { // Same host name with a new IP: not a master switch.
            return master;
        }
        long recentMs = 3 * t.rules.ms(Timer.PUBLISH_PERIOD);
        int forMine = 1;
        int forOther = 0;
        for (KnownSentinel sentinel : master.sentinels()) {
            if (sentinel.heardConfigEpoch() == master.configEpoch() && t.at.since(sentinel.heardMs()) <= recentMs) {
                forMine += mine.equals(sentinel.heardAddress()) ? 1 : 0;
                forOther += other.equals(sentinel.heardAddress()) ? 1 : 0;
            }
        }
        boolean knowsEnough = forMine + forOther >= master.majority();
        // Hellos wait for slow disks, so sentinels could follow each other's outdated choices in a circle. Right after
        // a switch, only the higher address can therefore win.
        boolean settled = t.at.since(master.node().roleSinceMs()) > recentMs;
        boolean yields =
                other.toString().compareTo(mine.toString()) > 0 ? forOther >= forMine : forOther > forMine && settled;
        if (!knowsEnough || !yields) {
            return master;
        }
        t.report(Effect.Level.WARNING, "+config-update-from", master, from);
        Address old = master.node().address();
        Master updated = AddressChanges.announced(t, master, other);
        Master switched = to(t, FailoverViability.noteReason(t, updated), other, master.configEpoch());
        t.runReconfigScript(switched, "observer", old, other);
        return switched;
    }

    /** Adopts another sentinel's configuration if its epoch is higher, except in quorum mode. */
    static Master adopt(StepContext t, Master before, Address address, long configEpoch, String from) {
        if (configEpoch <= before.configEpoch()) {
            return before;
        }
        QuorumView view = before.quorum();
        if (view != null) {
            return QuorumFailover.overrule(t, before, view, address, configEpoch);
        }
        Master master = AddressChanges.announced(t, before, address).configured(configEpoch);
        t.save();
        if (address.equals(master.node().address())) {
            report(t, master, master.currentAddress(), address);
            return master.failover().inProgress() ? FailoverSteps.overtaken(t, master) : master;
        }
        Address old = master.node().address();
        t.report(Effect.Level.WARNING, "+config-update-from", master, from);
        master = to(t, FailoverViability.noteReason(t, master), address, configEpoch);
        t.runReconfigScript(master, "observer", old, address);
        return master;
    }
}
