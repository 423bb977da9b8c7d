package dev.vedette.sentinel.serve;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.group.QuorumStatus;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.KnownSentinel;
import dev.vedette.sentinel.decide.Link;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.MonitoredServer;
import dev.vedette.sentinel.decide.Peer;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the replies of SENTINEL MASTER, REPLICAS and SENTINELS, with the same fields and order as Redis. */
final class InstanceReplies {

    private final SentinelAccess access;
    private final long nowMs;

    InstanceReplies(SentinelAccess access) {
        this.access = access;
        this.nowMs = access.nowMs();
    }

    Reply master(Master monitored) {
        Master master = monitored.asAnnounced();
        MonitoredServer server = master.node();
        List<String> flags = new ArrayList<>();
        addIf(flags, server.health().down(), "s_down");
        addIf(flags, master.down().down(), "o_down");
        flags.add("master");
        addIf(flags, isDisconnected(server.link()), "disconnected");
        addIf(flags, master.failover().inProgress(), "failover_in_progress");
        addIf(flags, master.failover().inProgress() && master.failover().forced(), "force_failover");
        addIf(flags, server.scriptKillSent(), "script_kill_sent");
        ReplyValues.Fields fields = head(master.name(), server.address(), server.runId(), flags);
        link(fields, new LinkId.ToNode(master.name(), server.address()), 1);
        if (master.failover().inProgress()) {
            fields.put("failover-state", master.failover().state().word());
        }
        pings(fields, server.link());
        if (server.health().down()) {
            fields.put("s-down-time", nowMs - server.health().downSinceMs());
        }
        if (master.down().down()) {
            fields.put("o-down-time", nowMs - master.down().downSinceMs());
        }
        fields.put("down-after-milliseconds", master.settings().downAfterMs());
        reported(fields, server);
        fields.put("config-epoch", master.configEpoch())
                .put("num-slaves", master.replicas().size())
                .put("num-other-sentinels", master.sentinels().size())
                .put("quorum", master.settings().quorum())
                .put("failover-timeout", master.settings().failoverTimeoutMs())
                .put("parallel-syncs", master.settings().parallelSyncs());
        putIf(fields, "notification-script", master.settings().notificationScript());
        putIf(fields, "client-reconfig-script", master.settings().clientReconfigScript());
        if (master.settings().hintMs() > 0) {
            fields.put("down-after-hint-milliseconds", master.settings().hintMs());
        }
        putIf(fields, "failover-emptied-master", master.settings().failoverEmptied() ? null : "no");
        QuorumStatus quorum = access.quorum().status(monitored);
        if (!quorum.isOff()) {
            QuorumCommands.group(fields, "quorum-", quorum);
        }
        return fields.build();
    }

    Reply replica(Master master, Replica replica) {
        MonitoredServer server = replica.node();
        List<String> flags = new ArrayList<>();
        addIf(flags, server.health().down(), "s_down");
        flags.add("slave");
        addIf(flags, isDisconnected(server.link()), "disconnected");
        switch (replica.reconf()) {
            case NONE -> {}
            case PROMOTED -> flags.add("promoted");
            case SENT -> flags.add("reconf_sent");
            case IN_PROGRESS -> flags.add("reconf_inprog");
            case DONE -> flags.add("reconf_done");
        }
        addIf(flags, server.scriptKillSent(), "script_kill_sent");
        String name = new HostPort(
                        server.address().shown(access.rules()), server.address().port())
                .bracketed();
        ReplyValues.Fields fields = head(name, server.address(), server.runId(), flags);
        link(fields, new LinkId.ToNode(master.name(), server.address()), 1);
        pings(fields, server.link());
        if (server.health().down()) {
            fields.put("s-down-time", nowMs - server.health().downSinceMs());
        }
        fields.put("down-after-milliseconds", master.settings().downAfterMs());
        reported(fields, server);
        Replica.Reported reported = replica.reported();
        @Nullable Address follows = reported.master();
        return fields.put("master-link-down-time", reported.linkDownMs())
                .put("master-link-status", reported.linkUp() ? "ok" : "err")
                .put("master-host", follows == null ? "?" : follows.host())
                .put("master-port", follows == null ? 0 : follows.port())
                .put("slave-priority", reported.priority())
                .put("slave-repl-offset", reported.offset())
                .put("replica-announced", reported.announced() ? 1 : 0)
                .build();
    }

    Reply sentinel(Master master, KnownSentinel sentinel) {
        @Nullable Peer peer = access.state().peers().get(sentinel.runId());
        Link link = peer == null ? Link.created(nowMs) : peer.link();
        List<String> flags = new ArrayList<>();
        addIf(flags, sentinel.health().down(), "s_down");
        flags.add("sentinel");
        addIf(flags, !link.connected(), "disconnected");
        addIf(flags, sentinel.masterDown(), "master_down");
        int sharedBy = 0;
        for (Master other : access.state().masters()) {
            sharedBy += other.sentinels().has(sentinel.runId()) ? 1 : 0;
        }
        ReplyValues.Fields fields = head(sentinel.runId(), sentinel.address(), sentinel.runId(), flags);
        link(fields, new LinkId.ToPeer(sentinel.runId()), sharedBy);
        pings(fields, link);
        if (sentinel.health().down()) {
            fields.put("s-down-time", nowMs - sentinel.health().downSinceMs());
        }
        @Nullable String leader = sentinel.votedLeader();
        return fields.put("down-after-milliseconds", master.settings().downAfterMs())
                .put("last-hello-message", nowMs - sentinel.heardMs())
                .put("voted-leader", leader == null ? "?" : leader)
                .put("voted-leader-epoch", sentinel.votedEpoch())
                .build();
    }

    private ReplyValues.Fields head(String name, Address address, @Nullable String runId, List<String> flags) {
        return new ReplyValues.Fields()
                .put("name", name)
                .put("ip", address.shown(access.rules()))
                .put("port", address.port())
                .put("runid", runId == null ? "" : runId)
                .put("flags", String.join(",", flags));
    }

    private void link(ReplyValues.Fields fields, LinkId id, int sharedBy) {
        fields.put("link-pending-commands", access.pendingCommands(id)).put("link-refcount", sharedBy);
    }

    private void pings(ReplyValues.Fields fields, Link link) {
        fields.put("last-ping-sent", since(link.unansweredPingMs()))
                .put("last-ok-ping-reply", since(link.availableMs()))
                .put("last-ping-reply", since(link.pongMs()));
    }

    private void reported(ReplyValues.Fields fields, MonitoredServer server) {
        fields.put("info-refresh", since(server.infoMs()))
                .put("role-reported", server.role() == Info.Role.MASTER ? "master" : "slave")
                .put("role-reported-time", since(server.roleSinceMs()));
    }

    /** Returns the milliseconds since the timestamp, or 0 for NEVER. */
    private long since(long thenMs) {
        return thenMs == NEVER ? 0 : nowMs - thenMs;
    }

    private static boolean isDisconnected(Link link) {
        return link.command() != Link.ConnectionState.OPEN || link.pubsub() != Link.ConnectionState.OPEN;
    }

    private static void addIf(List<String> flags, boolean condition, String flag) {
        if (condition) {
            flags.add(flag);
        }
    }

    private static void putIf(ReplyValues.Fields fields, String key, @Nullable String value) {
        if (value != null) {
            fields.put(key, value);
        }
    }
}
