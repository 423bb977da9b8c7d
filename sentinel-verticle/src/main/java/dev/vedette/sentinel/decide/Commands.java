package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Effect.Level;
import dev.vedette.sentinel.decide.Effect.Outcome;
import dev.vedette.sentinel.decide.Event.Setting;
import dev.vedette.sentinel.decide.LinkId.Channel;
import java.util.ArrayList;
import java.util.List;

/** Handles the SENTINEL commands that change state. The read-only commands are in the {@code serve} package. */
final class Commands {

    private static final Outcome OK = new Outcome.Ok();
    private static final Outcome NO_SUCH_MASTER = new Outcome.Failed("ERR No such master with that name");

    private Commands() {}

    static void monitor(StepContext t, Event.Monitor event) {
        if (t.master(event.name()) != null) {
            t.reply(event.requestId(), new Outcome.Failed("ERR Duplicate master name."));
            return;
        }
        Master master = Master.created(
                event.name(), MasterSettings.defaults(t.rules, event.quorum()), event.address(), t.now());
        t.save();
        t.reply(event.requestId(), OK);
        t.report(Level.WARNING, "+monitor", master, t.name(master) + " quorum " + event.quorum());
        t.put(Probing.group(t, master));
    }

    static void remove(StepContext t, Event.Remove event) {
        Master master = t.master(event.name());
        if (master == null) {
            t.reply(event.requestId(), NO_SUCH_MASTER);
            return;
        }
        t.warn("-monitor", master);
        PausedPromotion.cancel(t, master);
        disconnect(t, master);
        t.state = t.state.without(master);
        Hellos.prunePeers(t);
        t.save();
        t.reply(event.requestId(), OK);
    }

    static void setOptions(StepContext t, Event.SetOptions event) {
        Master master = t.master(event.name());
        if (master == null) {
            t.reply(event.requestId(), NO_SUCH_MASTER);
            return;
        }
        for (Setting setting : event.settings()) {
            master = master.with(master.settings().with(setting));
            if (setting instanceof Setting.AuthUser || setting instanceof Setting.AuthPass) {
                master = disconnect(t, master);
            }
            t.report(Level.WARNING, "+set", master, t.name(master) + " " + words(setting));
            t.save();
        }
        t.put(master);
        t.reply(event.requestId(), OK);
    }

    private static String words(Setting setting) {
        return switch (setting) {
            case Setting.DownAfter o -> "down-after-milliseconds " + o.ms();
            case Setting.FailoverTimeout o -> "failover-timeout " + o.ms();
            case Setting.ParallelSyncs o -> "parallel-syncs " + o.count();
            case Setting.Quorum o -> "quorum " + o.count();
            case Setting.RebootDownAfter o -> "master-reboot-down-after-period " + o.ms();
            case Setting.DownAfterHint o -> "down-after-hint-milliseconds " + o.ms();
            case Setting.FailoverEmptied o -> "failover-emptied-master " + (o.on() ? "yes" : "no");
            case Setting.NotificationScript o -> "notification-script " + o.path();
            case Setting.ClientReconfigScript o -> "client-reconfig-script " + o.path();
            case Setting.AuthUser o -> "auth-user " + o.user();
            case Setting.AuthPass o -> "auth-pass ******";
            case Setting.RenameCommand o -> "rename-command " + o.from() + " " + o.to();
        };
    }

    static void reset(StepContext t, Event.Reset event) {
        int count = 0;
        for (String name : event.names()) {
            Master before = t.master(name);
            if (before != null) {
                Master master = reset(t, before);
                t.warn("+reset-master", master);
                t.put(QuorumFailover.addListed(t, master));
                t.save();
                count++;
            }
        }
        Hellos.prunePeers(t);
        t.reply(event.requestId(), new Outcome.Count(count));
    }

    /**
     * Forgets the replicas and sentinels, which a healthy master's INFO and hello channel then reveal again. While the group is changing
     * its master, nothing would reveal them, so only the unreachable ones are forgotten. A failover that has sent its promotion command
     * cannot be undone, and continues.
     */
    private static Master reset(StepContext t, Master before) {
        Failover.State state = before.failover().state();
        if (state.compareTo(Failover.State.WAIT_PROMOTION) >= 0) {
            return withoutUnreachable(t, before);
        }
        Master master = before.failover().inProgress() ? FailoverSteps.abort(t, before, 0, 0) : before;
        if (isChangingMaster(master)) {
            return withoutUnreachable(t, master);
        }
        disconnect(t, master);
        List<Address> reachable = new ArrayList<>();
        for (Replica replica : master.replicas()) {
            if (!isUnreachable(replica)) {
                reachable.add(replica.address());
            }
        }
        return Master.created(
                        master.name(),
                        master.settings(),
                        MonitoredServer.created(master.node().address(), Info.Role.MASTER, t.now()),
                        master.configEpoch(),
                        new Vote(null, master.vote().epoch()))
                .withForgotten(List.copyOf(reachable))
                .withQuorum(master.quorum());
    }

    private static boolean isChangingMaster(Master master) {
        Address deposed = master.deposed();
        Replica former = deposed == null ? null : master.replicas().get(deposed);
        return !FailoverSteps.isAvailable(master)
                || LostData.isChecking(master)
                || !master.forgotten().isEmpty()
                || (former != null && !isUnreachable(former));
    }

    private static Master withoutUnreachable(StepContext t, Master before) {
        Master master = before;
        for (Replica replica : before.replicas()) {
            if (replica.reconf() != Replica.Reconf.PROMOTED && isUnreachable(replica)) {
                master = Discovery.forget(t, master, replica);
            }
        }
        for (KnownSentinel sentinel : before.sentinels()) {
            if (sentinel.health().down()) {
                master = master.with(master.sentinels().without(sentinel.runId()));
            }
        }
        return master;
    }

    /** A lost connection alone proves nothing, because each role change closes it. */
    private static boolean isUnreachable(Replica replica) {
        return replica.node().health().down() || replica.node().link().refused();
    }

    /** Does nothing while that host is connected, or a failover from it has not finished. */
    static void removeHost(StepContext t, Event.HostRemoved event) {
        Master master = t.master(event.name());
        if (master == null
                || master.failover().inProgress()
                || master.node().address().equals(event.server())) {
            return;
        }
        Peer peer = t.state.peers().get(event.sentinel());
        Replica replica = event.server() == null ? null : master.replicas().get(event.server());
        if ((peer != null && peer.link().connected())
                || (replica != null && replica.node().link().connected())) {
            return;
        }
        master = replica == null ? master : Discovery.forget(t, master, replica);
        KnownSentinel sentinel = master.sentinels().get(event.sentinel());
        if (sentinel != null) {
            t.report(Level.NOTICE, "-sentinel", master, t.name(master, sentinel));
            master = master.with(master.sentinels().without(event.sentinel()));
            // The quorum of a larger group could be out of reach after one more failure.
            int majority = (master.sentinels().size() + 1) / 2 + 1;
            master = master.with(master.settings()
                    .with(new Setting.Quorum(Math.min(master.settings().quorum(), majority))));
        }
        t.put(master);
        Hellos.prunePeers(t);
        t.save();
    }

    static void failover(StepContext t, Event.FailoverRequested event) {
        Master master = t.master(event.name());
        QuorumView view = master == null ? null : master.quorum();
        if (master == null) {
            t.reply(event.requestId(), NO_SUCH_MASTER);
        } else if (master.failover().inProgress()) {
            t.reply(event.requestId(), new Outcome.Failed("INPROG Failover already in progress"));
        } else if (view != null && !view.majority()) {
            t.reply(
                    event.requestId(),
                    new Outcome.Failed("NOQUORUM In quorum mode, a failover needs a voter that is in contact with a"
                            + " majority of the voters. See SENTINEL QUORUM STATUS"));
        } else if (t.state.unsaved() != null) {
            t.reply(
                    event.requestId(),
                    new Outcome.Failed("ERR This Sentinel cannot save its configuration file (" + t.state.unsaved()
                            + ") and therefore cannot start a failover"));
        } else if (event.coordinated() && !FailoverSteps.isAvailable(master)) {
            t.reply(
                    event.requestId(),
                    new Outcome.Failed("NOGOODPRIMARY A coordinated failover needs a reachable master"));
        } else if (FailoverSteps.candidate(t, HandoverSteps.asRequested(master, false, event.targets())) == null) {
            t.reply(
                    event.requestId(),
                    new Outcome.Failed(
                            "NOGOODSLAVE No suitable replica to promote" + reasonsAgainst(t, master, event.targets())));
        } else {
            t.log("Executing user requested FAILOVER of '" + master.name() + "'");
            t.put(HandoverSteps.request(t, master, event.coordinated(), event.targets()));
            t.reply(event.requestId(), OK);
        }
    }

    /** Explains why none of the named replicas qualifies. Empty if the command names none, so that the error is Redis's. */
    private static String reasonsAgainst(StepContext t, Master master, List<Address> targets) {
        StringBuilder text = new StringBuilder();
        for (Address target : targets) {
            Replica replica = master.replicas().get(target);
            String reason = replica != null
                    ? FailoverViability.reasonAgainst(t, HandoverSteps.asRequested(master, false, targets), replica)
                    : target.equals(master.node().address()) ? "is the master" : "is not a known replica";
            text.append(text.isEmpty() ? ": " : ", ")
                    .append(target)
                    .append(' ')
                    .append(reason == null ? "does not reply" : reason);
        }
        return text.toString();
    }

    static void simulateFailure(StepContext t, Event.SimulateFailure event) {
        t.state = t.state.failing(event.failures());
        if (event.failures().contains(State.SimulatedFailure.CRASH_AFTER_ELECTION)) {
            t.log("Failure simulation enabled: this sentinel will exit after it wins an election");
        }
        if (event.failures().contains(State.SimulatedFailure.CRASH_AFTER_PROMOTION)) {
            t.log("Failure simulation enabled: this sentinel will exit after it promotes a replica");
        }
        t.reply(event.requestId(), OK);
    }

    static void saveFailed(StepContext t, Event.SaveFailed event) {
        if (!event.reason().equals(t.state.unsaved())) {
            t.report("+cannot-vote", "#the configuration file cannot be saved: " + event.reason());
        }
        t.state = t.state.unsaved(event.reason());
        for (int i = 0; i < t.state.masters().size(); i++) {
            t.put(FailoverSteps.unsaved(t, t.state.masters().at(i)));
        }
    }

    static void saveWorks(StepContext t) {
        t.state = t.state.unsaved(null);
        t.report("-cannot-vote", "#the configuration file can be saved again");
    }

    static void flushConfig(StepContext t, Event.FlushConfig event) {
        t.save();
        t.reply(event.requestId(), OK);
    }

    static void peerCredentialsChanged(StepContext t) {
        for (int i = 0; i < t.state.peers().size(); i++) {
            Peer peer = t.state.peers().at(i);
            t.state = t.state.with(peer.with(Probing.close(t, peer.link(), peer.linkId(), Channel.COMMAND)));
        }
    }

    /** Closes all connections to a master and its replicas; the next tick opens new ones. */
    private static Master disconnect(StepContext t, Master before) {
        Master master = before;
        MonitoredServer server = master.node();
        master = master.with(server.with(Probing.closeBoth(t, server.link(), master.linkTo(server.address()))));
        for (int i = 0; i < master.replicas().size(); i++) {
            Replica replica = master.replicas().at(i);
            MonitoredServer its = replica.node();
            master =
                    master.with(replica.with(its.with(Probing.closeBoth(t, its.link(), master.linkTo(its.address())))));
        }
        return master;
    }
}
