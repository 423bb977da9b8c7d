package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import dev.vedette.sentinel.decide.Effect.Level;
import dev.vedette.sentinel.decide.Link.ConnectionState;
import dev.vedette.sentinel.decide.LinkId.Channel;
import dev.vedette.sentinel.decide.Replica.Reconf;

/**
 * Maintains the connections and sends the periodic probes: PING and hello to all instances, and INFO to servers.
 * Probing makes no failover decisions, so it continues in TILT mode.
 *
 * <p>Redis sends INFO at most once per second. This sentinel sends it immediately after a promotion, a reconfiguration
 * or a reconnect, and every {@link #EAGER_INFO_MS} while a failover waits for the reply.
 */
final class Probing {

    /** The INFO interval while a failover waits for the server's reply; short enough to be due on every tick. */
    static final long EAGER_INFO_MS = Rules.TICK_MS / 2;

    /** The INFO interval for replicas while their master is down or being failed over. */
    static final long URGENT_INFO_MS = 1000;

    /** A connection attempt is abandoned after this time. */
    static final long CONNECT_TIMEOUT_MS = 5000;

    /** The number of PINGs per down-after-milliseconds, so that an unresponsive instance is detected early. */
    private static final long PINGS_PER_DOWN_AFTER = 10;

    /** Reconnect back-off: the retry interval is the time without a valid reply divided by this number. */
    private static final long RECONNECTS_PER_SILENCE = 20;

    private Probing() {}

    // ------------------------------------------------------------------ periodic probes

    static void everyone(StepContext t) {
        long shortestDownAfter = Long.MAX_VALUE;
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            shortestDownAfter = Math.min(shortestDownAfter, master.settings().downAfterMs());
            t.put(group(t, master));
        }
        for (int i = 0; i < t.state.peers().size(); i++) {
            Peer peer = t.state.peers().at(i);
            Link link = connection(t, peer.link(), peer.linkId(), peer.address(), false, shortestDownAfter);
            link = ping(t, link, peer.linkId(), t.resting ? Resting.PING_MS : pingPeriodMs(t, shortestDownAfter));
            t.state = t.state.with(StepContext.unchanged(link, peer.link()) ? peer : peer.with(link));
        }
    }

    /** Sends the probes that are due for a master, its replicas and its sentinels. */
    static Master group(StepContext t, Master before) {
        Master master = HandoverSteps.reconnectIfBlocked(t, before);
        MonitoredServer server = node(t, master, master.node(), masterInfoPeriod(t, master));
        if (!StepContext.unchanged(server, master.node())) {
            master = master.with(server);
        }
        for (int i = 0; i < master.replicas().size(); i++) {
            Replica replica = master.replicas().at(i);
            server = node(t, master, replica.node(), replicaInfoPeriod(t, master, replica));
            if (!StepContext.unchanged(server, replica.node())) {
                master = master.with(replica.with(server));
            }
        }
        for (int i = 0; i < master.sentinels().size(); i++) {
            KnownSentinel sentinel = master.sentinels().at(i);
            if (t.at.since(sentinel.helloMs()) > helloPeriodMs(t)
                    && t.at.since(sentinel.helloAskedMs()) >= t.rules.ms(Timer.PING_PERIOD)) {
                master = sendHello(t, master, sentinel);
            }
        }
        return master;
    }

    private static long helloPeriodMs(StepContext t) {
        return t.rules.ms(Timer.PUBLISH_PERIOD) * (t.resting ? Resting.HELLO_FACTOR : 1);
    }

    private static long masterInfoPeriod(StepContext t, Master master) {
        boolean odd = master.node().role() != Info.Role.MASTER
                || LostData.isChecking(master)
                || HandoverSteps.mayBePaused(master);
        return odd ? Math.min(URGENT_INFO_MS, t.rules.ms(Timer.INFO_PERIOD)) : t.rules.ms(Timer.INFO_PERIOD);
    }

    private static long replicaInfoPeriod(StepContext t, Master master, Replica replica) {
        long normal = t.rules.ms(Timer.INFO_PERIOD);
        if (replica.reconf() == Reconf.PROMOTED
                || replica.reconf() == Reconf.SENT
                || replica.reconf() == Reconf.IN_PROGRESS) {
            return Math.min(EAGER_INFO_MS, normal);
        }
        boolean urgent = master.node().health().down()
                || replica.node().persistence().loadingIndexes()
                || LostData.isChecking(master)
                || ReplicationCycle.isPossible(t, master)
                || master.down().down()
                || master.failover().inProgress()
                || replica.reported().linkDownMs() != 0
                || replica.node().role() != Info.Role.REPLICA
                || replica.address().equals(master.deposed());
        return urgent ? Math.min(URGENT_INFO_MS, normal) : normal;
    }

    private static MonitoredServer node(StepContext t, Master master, MonitoredServer before, long infoPeriodMs) {
        LinkId.ToNode id = master.linkTo(before.address());
        MonitoredServer server = before;
        long downAfterMs = master.settings().downAfterMs();
        Link link = connection(t, server.link(), id, server.address(), true, downAfterMs);
        boolean isMaster = StepContext.unchanged(before, master.node());
        link = ping(t, link, id, t.resting && !isMaster ? Resting.PING_MS : pingPeriodMs(t, downAfterMs));
        if (!StepContext.unchanged(link, server.link())) {
            server = server.with(link);
        }
        if (!link.connected()) {
            return server;
        }
        if (t.at.since(server.infoMs()) > infoPeriodMs
                && t.at.since(server.infoAskedMs()) >= Math.min(infoPeriodMs, t.rules.ms(Timer.PING_PERIOD))) {
            boolean awaited = infoPeriodMs == EAGER_INFO_MS;
            t.act(new Effect.SendInfo(id, awaited));
            server = server.infoAsked(t.now());
        }
        boolean paused = isMaster ? HandoverSteps.mayBePaused(master) : server.isHandingOver();
        if (!paused
                && t.at.since(server.helloMs()) > helloPeriodMs(t)
                && t.at.since(server.helloAskedMs()) >= t.rules.ms(Timer.PING_PERIOD)) {
            t.act(new Effect.PublishHello(id, hello(t, master)));
            server = server.helloAsked(t.now());
        }
        return server;
    }

    private static Link connection(
            StepContext t, Link before, LinkId id, Address address, boolean wantsPubsub, long downAfterMs) {
        Link link = closeUnresponsive(t, before, id, downAfterMs);
        if (!link.anyClosed(wantsPubsub)
                || address.port() == 0
                || t.at.since(link.reconnectMs()) < reconnectPeriodMs(t, link)) {
            return link;
        }
        link = link.reconnecting(t.now());
        if (link.command() == ConnectionState.CLOSED) {
            link = open(t, link, id, address, Channel.COMMAND);
        }
        if (wantsPubsub && link.pubsub() == ConnectionState.CLOSED) {
            link = open(t, link, id, address, Channel.PUBSUB);
        }
        return link;
    }

    /** Returns the reconnect interval. It starts short, to detect quick restarts, and grows to the PING period. */
    private static long reconnectPeriodMs(StepContext t, Link link) {
        return Math.min(t.rules.ms(Timer.PING_PERIOD), link.silentMs(t.now()) / RECONNECTS_PER_SILENCE);
    }

    private static Link open(StepContext t, Link link, LinkId id, Address address, Channel channel) {
        t.act(new Effect.Connect(id, address, channel));
        return link.with(channel, ConnectionState.OPENING, t.now());
    }

    /** Closes connections that are unresponsive or take too long to open, even if TCP reports no error. */
    private static Link closeUnresponsive(StepContext t, Link before, LinkId id, long downAfterMs) {
        Link link = before;
        boolean patient = t.rules.ms(Timer.MIN_LINK_RECONNECT_PERIOD) >= t.at.since(link.commandSinceMs());
        if (link.command() == ConnectionState.OPEN
                && !patient
                && link.unansweredPingMs() != NEVER
                && t.at.since(link.unansweredPingMs()) > downAfterMs / 2
                && t.at.since(link.pongMs()) > downAfterMs / 2) {
            link = close(t, link, id, Channel.COMMAND);
        }
        if (link.pubsub() == ConnectionState.OPEN
                && t.at.since(link.pubsubSinceMs()) > t.rules.ms(Timer.MIN_LINK_RECONNECT_PERIOD)
                && t.at.since(link.pubsubHeardMs()) > 3 * helloPeriodMs(t)) {
            link = close(t, link, id, Channel.PUBSUB);
        }
        if (link.command() == ConnectionState.OPENING && t.at.since(link.commandSinceMs()) > CONNECT_TIMEOUT_MS) {
            link = close(t, link, id, Channel.COMMAND);
        }
        if (link.pubsub() == ConnectionState.OPENING && t.at.since(link.pubsubSinceMs()) > CONNECT_TIMEOUT_MS) {
            link = close(t, link, id, Channel.PUBSUB);
        }
        return link;
    }

    static Link close(StepContext t, Link link, LinkId id, Channel channel) {
        if (link.wire(channel) == ConnectionState.CLOSED) {
            return link;
        }
        t.act(new Effect.Disconnect(id, channel));
        return link.with(channel, ConnectionState.CLOSED, t.now());
    }

    static Link closeBoth(StepContext t, Link link, LinkId id) {
        return close(t, close(t, link, id, Channel.COMMAND), id, Channel.PUBSUB);
    }

    private static long pingPeriodMs(StepContext t, long downAfterMs) {
        return Math.min(t.rules.ms(Timer.PING_PERIOD), Math.max(Rules.TICK_MS, downAfterMs / PINGS_PER_DOWN_AFTER));
    }

    private static Link ping(StepContext t, Link link, LinkId id, long periodMs) {
        if (!link.connected() || t.at.since(link.pongMs()) <= periodMs || t.at.since(link.pingMs()) <= periodMs / 2) {
            return link;
        }
        t.act(new Effect.SendPing(id));
        return link.pinged(t.now());
    }

    // ------------------------------------------------------------------ immediate probes

    /** Sends INFO to the server immediately if it is connected. */
    static MonitoredServer askInfo(StepContext t, Master master, MonitoredServer server) {
        if (!server.link().connected()) {
            return server;
        }
        t.act(new Effect.SendInfo(master.linkTo(server.address()), true));
        return server.infoAsked(t.now());
    }

    /** Sends INFO to all connected replicas immediately. */
    static Master askReplicas(StepContext t, Master before) {
        Master master = before;
        for (int i = 0; i < master.replicas().size(); i++) {
            Replica replica = master.replicas().at(i);
            if (t.at.since(replica.node().infoAskedMs()) > 0) {
                master = master.with(replica.with(askInfo(t, master, replica.node())));
            }
        }
        return master;
    }

    /** Sends a hello to the master, its replicas and its sentinels immediately, after a configuration change. */
    static Master sendHelloToAll(StepContext t, Master before) {
        Master master = before;
        boolean paused = master.failover().involvesMaster() && !master.node().isVedette();
        if (!paused) {
            master = master.with(sendHello(t, master, master.node()));
        }
        for (int i = 0; i < master.replicas().size(); i++) {
            Replica replica = master.replicas().at(i);
            master = master.with(replica.with(sendHello(t, master, replica.node())));
        }
        return sendHelloToSentinels(t, master);
    }

    static Master sendHelloToSentinels(StepContext t, Master before) {
        Master master = before;
        for (int i = 0; i < master.sentinels().size(); i++) {
            master = sendHello(t, master, master.sentinels().at(i));
        }
        return master;
    }

    private static MonitoredServer sendHello(StepContext t, Master master, MonitoredServer server) {
        if (!server.link().connected()) {
            return server.helloAccepted(NEVER);
        }
        t.act(new Effect.PublishHello(master.linkTo(server.address()), hello(t, master)));
        return server.helloAccepted(NEVER).helloAsked(t.now());
    }

    private static Master sendHello(StepContext t, Master master, KnownSentinel sentinel) {
        Peer peer = t.state.peers().get(sentinel.runId());
        if (peer == null || !peer.link().connected()) {
            return master;
        }
        t.act(new Effect.PublishHello(peer.linkId(), hello(t, master)));
        return master.with(sentinel.helloAsked(t.now()));
    }

    private static Hello hello(StepContext t, Master master) {
        String ip = t.rules.announceIp();
        return new Hello(
                ip == null ? null : Address.of(ip, t.rules.announcePort()),
                t.state.myId(),
                t.state.currentEpoch(),
                master.name(),
                master.currentAddress(),
                master.configEpoch());
    }

    // ------------------------------------------------------------------ replies

    static void linkUp(StepContext t, Event.LinkUp event) {
        switch (event.link()) {
            case LinkId.ToNode id -> {
                Master master = t.master(id.master());
                MonitoredServer server = master == null ? null : master.nodeAt(id.address());
                if (master != null && server != null) {
                    Link link = server.link().with(event.channel(), ConnectionState.OPEN, t.now());
                    if (event.channel() == Channel.COMMAND) {
                        // Query the role on every new connection. For a master that is down, send INFO before PING, so
                        // that its role is known before the PING reply clears SDOWN.
                        boolean infoFirst = StepContext.unchanged(server, master.node())
                                && server.health().down();
                        if (!infoFirst) {
                            t.act(new Effect.SendPing(id));
                        }
                        server = askInfo(t, master, server.with(link.pinged(t.now())));
                        if (infoFirst) {
                            t.act(new Effect.SendPing(id));
                        }
                    } else {
                        server = server.with(link);
                    }
                    t.put(master.withNode(server));
                }
            }
            case LinkId.ToPeer id -> {
                Peer peer = t.state.peers().get(id.runId());
                if (peer != null && event.channel() == Channel.COMMAND) {
                    t.act(new Effect.SendPing(id));
                    t.state = t.state.with(peer.with(peer.link()
                            .with(Channel.COMMAND, ConnectionState.OPEN, t.now())
                            .pinged(t.now())));
                }
            }
        }
    }

    static void linkDown(StepContext t, Event.LinkDown event) {
        switch (event.link()) {
            case LinkId.ToNode id -> {
                Master master = t.master(id.master());
                MonitoredServer server = master == null ? null : master.nodeAt(id.address());
                if (master != null && server != null) {
                    Replica replica = master.replicas().get(id.address());
                    reportLost(t, event, server.link(), replica == null ? t.name(master) : t.name(master, replica));
                    Link link = server.link().with(event.channel(), ConnectionState.CLOSED, t.now());
                    t.put(master.withNode(server.with(event.refused() ? link.refusedAt(t.now()) : link)));
                }
            }
            case LinkId.ToPeer id -> {
                Peer peer = t.state.peers().get(id.runId());
                if (peer != null) {
                    reportLost(t, event, peer.link(), "sentinel " + peer.runId() + " " + peer.address());
                    t.state =
                            t.state.with(peer.with(peer.link().with(event.channel(), ConnectionState.CLOSED, t.now())));
                }
            }
        }
    }

    /** Records that a node left the Hazelcast cluster, and pings it immediately in case it is still alive. */
    static void memberLeft(StepContext t, Event.MemberLeft event) {
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            MonitoredServer server = master.nodeAt(event.address());
            if (server != null) {
                Link link = server.link().gone(t.now());
                if (link.connected()) {
                    t.act(new Effect.SendPing(master.linkTo(server.address())));
                    link = link.pinged(t.now());
                }
                t.put(master.withNode(server.with(link)));
            }
        }
    }

    private static void reportLost(StepContext t, Event.LinkDown event, Link link, String name) {
        if (link.wire(event.channel()) == ConnectionState.OPENING) {
            String type = event.channel() == Channel.COMMAND ? "-cmd-link-reconnection" : "-pubsub-link-reconnection";
            t.act(new Effect.Report(Level.DEBUG, type, name + " #" + event.reason()));
        }
    }

    static void ponged(StepContext t, Event.Ponged event) {
        switch (event.link()) {
            case LinkId.ToNode id -> {
                Master master = t.master(id.master());
                MonitoredServer server = master == null ? null : master.nodeAt(id.address());
                if (master != null && server != null) {
                    if (event.answer() == Event.Pong.PONG
                            && StepContext.unchanged(server, master.node())
                            && master.rebootSinceMs() != NEVER) {
                        master = master.rebooting(NEVER);
                    }
                    server = server.with(server.link().answered(event.answer(), t.now()));
                    if (event.answer() == Event.Pong.BUSY && server.health().down() && !server.scriptKillSent()) {
                        t.act(new Effect.ScriptKill(id));
                        server = server.scriptKilled(true);
                    }
                    t.put(master.withNode(server));
                }
            }
            case LinkId.ToPeer id -> {
                Peer peer = t.state.peers().get(id.runId());
                if (peer != null) {
                    t.state = t.state.with(peer.with(peer.link().answered(event.answer(), t.now())));
                }
            }
        }
    }

    static void helloPublished(StepContext t, Event.HelloPublished event) {
        Master master = t.master(event.master());
        if (master == null || !event.accepted()) {
            return;
        }
        switch (event.link()) {
            case LinkId.ToNode id -> {
                MonitoredServer server = master.nodeAt(id.address());
                if (server != null) {
                    t.put(master.withNode(server.helloAccepted(t.now())));
                }
            }
            case LinkId.ToPeer id -> {
                KnownSentinel sentinel = master.sentinels().get(id.runId());
                if (sentinel != null) {
                    t.put(master.with(sentinel.helloAccepted(t.now())));
                }
            }
        }
    }

    static void messageReceived(StepContext t, LinkId.ToNode id) {
        Master master = t.master(id.master());
        MonitoredServer server = master == null ? null : master.nodeAt(id.address());
        if (master != null && server != null) {
            t.put(master.withNode(server.with(server.link().withPubSubMessage(t.now()))));
        }
    }

    /**
     * Handles a Pub/Sub message other than a hello by sending INFO. Vedette servers publish one on each role change.
     */
    static void otherMessageReceived(StepContext t, LinkId.ToNode id) {
        messageReceived(t, id);
        Master master = t.master(id.master());
        MonitoredServer server = master == null ? null : master.nodeAt(id.address());
        if (master != null && server != null && t.at.since(server.infoAskedMs()) > 0) {
            t.put(master.withNode(askInfo(t, master, server)));
        }
    }
}
