package dev.vedette.sentinel.simulation;

import dev.vedette.sentinel.act.EffectQueue;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.LinkId.Channel;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.Persisted;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.Sentinel;
import dev.vedette.sentinel.decide.State;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The simulated runtime of a sentinel: runs its effects, and turns the replies into events. */
final class SimSentinel {

    /** An event that is created when it is delivered. */
    interface Happening {
        Event at(Moment moment);
    }

    /** One end of a connection. */
    private static final class Connection {
        final int host;
        boolean open;
        /** Whether the other side has closed it. This sentinel may not know that yet. */
        boolean reset;

        long lastSentMs;
        long lastReceivedMs;

        Connection(int host) {
            this.host = host;
        }
    }

    private record Key(LinkId link, Channel channel) {}

    final World world;
    final int host;
    final String id;
    final Address address;
    final RedisRules redisRules = new RedisRules(this);
    Rules rules;
    State state;
    boolean up;
    boolean paused;
    private Persisted disk;
    private long wallJumpMs;
    private int life;
    private long tickNumber;
    /** The number of requests that this sentinel has received. */
    long requests;
    // In insertion order, because hash order would differ between runs and change the random delays.
    private final Map<Key, Connection> connections = new LinkedHashMap<>();
    private final Map<Long, Answer> waiting = new LinkedHashMap<>();
    private final List<Runnable> inbox = new ArrayList<>();
    private boolean missedTick;

    /** Whether its file cannot be written. */
    boolean diskFull;

    /** How long a save takes. */
    long saveMs;

    private EffectQueue queue = new EffectQueue(this::startSave, this::perform);
    private boolean saving;
    private boolean saveFailed;

    /** The effects of the last step. */
    List<Effect> lastEffects = List.of();

    int wholeInfos;

    /** The number of effects to run after the next save before crashing; -1 for no crash. */
    private int crashAfterEffects = -1;

    private boolean doomed;

    private interface Answer {
        void down(boolean down, @Nullable String leader, long epoch);
    }

    SimSentinel(World world, int host, String id, Address address) {
        this.world = world;
        this.host = host;
        this.id = id;
        this.address = address;
        this.rules = Rules.defaults(address.port()).announcing(address.ip(), address.port(), false);
        this.disk = new Persisted(id, 0, List.of());
        this.state = disk.restore();
    }

    String name() {
        return "sentinel" + (host - 99);
    }

    // ------------------------------------------------------------------ life

    void configure(Persisted file) {
        disk = file;
    }

    Persisted disk() {
        return disk;
    }

    void start() {
        up = true;
        paused = false;
        life++;
        state = disk.restore();
        queue = new EffectQueue(this::startSave, this::perform);
        world.say(name(), "starts");
        feed(Event.Started::new);
    }

    void crash() {
        if (up) {
            world.say(name(), "crashes");
            if (state.unsaved() != null || !disk.equals(Persisted.of(state))) {
                world.invariants.forgets(this);
            }
            queue.stop();
            saving = false;
            saveFailed = false;
            up = false;
            paused = false;
            life++;
            connections.clear();
            waiting.clear();
            inbox.clear();
            missedTick = false;
            crashSoon(-1);
            for (SimSentinel other : world.sentinels) {
                other.lost(this);
            }
        }
    }

    /** Crashes among the effects that follow the next save. */
    void crashSoon(int effects) {
        crashAfterEffects = effects;
        doomed = false;
    }

    void pause() {
        if (up && !paused) {
            world.say(name(), "is stopped");
            paused = true;
        }
    }

    void resume() {
        if (!paused) {
            return;
        }
        world.say(name(), "goes on");
        paused = false;
        boolean tickFirst = world.random.nextBoolean();
        if (tickFirst && missedTick) {
            missedTick = false;
            feed(Event.Tick::new);
        }
        List<Runnable> postponed = new ArrayList<>(inbox);
        inbox.clear();
        postponed.forEach(this::whenRunning);
        if (missedTick) {
            missedTick = false;
            feed(Event.Tick::new);
        }
    }

    void jumpWallClock(long ms) {
        wallJumpMs += ms;
    }

    Moment moment() {
        return new Moment(
                world.now() + 1000L * host,
                1_650_000_000_000L + world.now() + wallJumpMs,
                world.random.nextInt(1 << 30));
    }

    // ------------------------------------------------------------------ steps

    void feed(Happening happening) {
        whenRunning(() -> step(happening.at(moment())));
    }

    private void whenRunning(Runnable task) {
        if (up && paused) {
            inbox.add(task);
        } else if (up) {
            task.run();
        }
    }

    private void step(Event event) {
        State before = state;
        Decision decision = Sentinel.step(rules, before, event);
        state = decision.state();
        world.invariants.stepped(this, before, event, decision);
        lastEffects = decision.effects();
        queue.perform(decision);
        reportFailedSave();
    }

    private Future<Void> startSave(Effect.Persist persist) {
        Promise<Void> saved = Promise.promise();
        Runnable finish = () -> {
            saving = false;
            doomed = crashAfterEffects >= 0;
            if (save(persist.persisted())) {
                saved.complete();
            } else {
                saveFailed = true;
                saved.fail("No space left on device");
            }
        };
        if (saveMs == 0) {
            finish.run();
            return saved.future();
        }
        saving = true;
        int mine = life;
        world.in(
                saveMs,
                () -> whenRunning(() -> {
                    if (life == mine) {
                        finish.run();
                        reportFailedSave();
                    }
                }));
        return saved.future();
    }

    private void reportFailedSave() {
        boolean isNews = saveFailed && state.unsaved() == null;
        saveFailed = false;
        if (isNews) {
            feed(m -> new Event.SaveFailed(m, "No space left on device"));
            saveLater();
        }
    }

    private void perform(Effect effect) {
        if (up && doomed && crashAfterEffects-- == 0) {
            crash();
        }
        if (up) {
            carryOut(effect);
        }
    }

    private boolean save(Persisted persisted) {
        if (diskFull) {
            return false;
        }
        disk = persisted;
        return true;
    }

    /** Retries every second until the save succeeds. */
    private void saveLater() {
        int mine = life;
        world.in(1000, () -> {
            if (life != mine || !up) {
                return;
            }
            if (!paused && !saving && save(Persisted.of(state))) {
                feed(Event.SaveWorks::new);
            } else {
                saveLater();
            }
        });
    }

    private void carryOut(Effect effect) {
        world.invariants.carriedOut(this, effect);
        switch (effect) {
            case Effect.Persist e -> throw new IllegalStateException("saved before");
            case Effect.Report e -> {
                if (e.level() != Effect.Level.DEBUG) {
                    world.say(name(), e.type() + " " + e.text());
                }
            }
            case Effect.LogLine e -> world.say(name(), e.text());
            case Effect.RunScript e -> world.say(name(), "runs " + e.path() + " " + String.join(" ", e.arguments()));
            case Effect.ScheduleTick e -> scheduleTick(e.afterMs());
            case Effect.Crash e -> crash();
            case Effect.Reply e -> world.say(name(), "answers " + e.outcome());
            case Effect.Connect e -> connect(e);
            case Effect.Disconnect e -> connections.remove(new Key(e.link(), e.channel()));
            case Effect.SendPing e -> ping(e.link());
            case Effect.SendInfo e -> {
                wholeInfos += e.brief() ? 0 : 1;
                info(e.link());
            }
            case Effect.PublishHello e -> publish(e.link(), e.hello());
            case Effect.AskMasterDown e -> ask(e);
            case Effect.CastBallot e ->
                world.publish(this, true, m -> new Event.BallotSeen(m, e.master(), e.epoch(), e.voter(), e.leader()));
            case Effect.AnswerMasterDown e -> {
                Answer answer = waiting.remove(e.requestId());
                if (answer != null) {
                    answer.down(e.down(), e.leader(), e.leaderEpoch());
                }
            }
            case Effect.AnnounceSwitch e ->
                world.publish(
                        this,
                        false,
                        m -> new Event.SwitchAnnounced(m, e.master(), e.epoch(), e.sentinel(), e.address()));
            case Effect.SlaveOf e -> slaveOf(e);
            case Effect.DisconnectClients e -> atNode(e.link(), node -> node.disconnectClients(this));
            case Effect.AcceptMaster e -> atNode(e.link(), node -> node.accept(e.replid()));
            case Effect.RefuseSync e -> atNode(e.link(), node -> node.refuse(e.replid()));
            case Effect.DisconnectReplicas e -> atNode(e.link(), SimNode::disconnectReplicas);
            case Effect.RewriteConfig e -> atNode(e.link(), SimNode::rewriteConfig);
            case Effect.CatchUp e -> {} // the simulated nodes reject it, as Redis does
            case Effect.PauseWrites e ->
                atNode(e.link(), node -> {
                    long offset = node.pauseWrites(e.ms());
                    redisRules.paused(node);
                    reply(e.link(), m -> new Event.WritesPaused(m, e.link(), offset));
                });
            case Effect.Unpause e -> atNode(e.link(), node -> node.pauseWrites(0));
            case Effect.AbortHandover e -> atNode(e.link(), SimNode::abortHandover);
            case Effect.Handover e -> handOver(e);
            case Effect.Promote e -> world.say(name(), "proposes " + e.replica() + " for epoch " + e.epoch());
            case Effect.ScriptKill e ->
                world.say(name(), "SCRIPT KILL to " + e.link().address());
        }
    }

    private void scheduleTick(long afterMs) {
        long number = ++tickNumber;
        int mine = life;
        world.in(afterMs, () -> {
            if (number == tickNumber && life == mine && up) {
                if (paused) {
                    missedTick = true;
                } else {
                    feed(Event.Tick::new);
                }
            }
        });
    }

    // ------------------------------------------------------------------ connections

    private void connect(Effect.Connect e) {
        Key key = new Key(e.link(), e.channel());
        Connection connection = switch (e.link()) {
            case LinkId.ToNode to -> {
                SimNode node = world.nodeAt(e.address());
                yield new Connection(node == null ? -1 : node.host);
            }
            case LinkId.ToPeer to -> {
                SimSentinel peer = world.sentinel(to.runId());
                yield new Connection(peer == null ? -1 : peer.host);
            }
        };
        connections.put(key, connection);
        if (connection.host < 0 || !world.reachBothWays(host, connection.host)) {
            return; // The SYN gets no response.
        }
        world.in(world.delay() * 2, () -> {
            if (connections.get(key) == connection) {
                if (alive(connection.host)) {
                    connection.open = true;
                    feed(m -> new Event.LinkUp(m, e.link(), e.channel()));
                } else {
                    connections.remove(key);
                    feed(m -> new Event.LinkDown(m, e.link(), e.channel(), "Connection refused", true));
                }
            }
        });
    }

    private boolean alive(int otherHost) {
        return otherHost >= 100 ? world.sentinels.get(otherHost - 100).up : world.nodes.get(otherHost).up;
    }

    /** Resets the connections to a node that has crashed, if the network allows. */
    void lost(SimNode node) {
        for (Key key : List.copyOf(connections.keySet())) {
            if (key.link() instanceof LinkId.ToNode to && to.address().equals(node.address)) {
                closed(key, node.host);
            }
        }
    }

    private void lost(SimSentinel other) {
        for (Key key : List.copyOf(connections.keySet())) {
            if (key.link() instanceof LinkId.ToPeer to && to.runId().equals(other.id)) {
                closed(key, other.host);
            }
        }
    }

    /** Applies CLIENT KILL to all normal and pub/sub connections except the one that sent it. */
    void killedBy(SimNode node, boolean ordering) {
        for (Key key : List.copyOf(connections.keySet())) {
            if (key.link() instanceof LinkId.ToNode to
                    && to.address().equals(node.address)
                    && !(ordering && key.channel() == Channel.COMMAND)) {
                closed(key, node.host);
            }
        }
    }

    private void closed(Key key, int otherHost) {
        Connection connection = connections.get(key);
        if (connection == null || !world.reachBothWays(host, otherHost)) {
            return;
        }
        connection.reset = true;
        world.in(world.delay(), () -> {
            if (connections.get(key) == connection) {
                connections.remove(key);
                feed(m -> new Event.LinkDown(m, key.link(), key.channel(), "Connection reset by peer", false));
            }
        });
    }

    boolean isConnectedTo(SimNode node) {
        return open(new LinkId.ToNode(node.group, node.address), Channel.COMMAND) != null;
    }

    private @Nullable Connection open(LinkId link, Channel channel) {
        Connection connection = connections.get(new Key(link, channel));
        return connection != null && connection.open ? connection : null;
    }

    /** Sends a request over the command connection; {@code request} runs at the other side. */
    private void request(LinkId link, Runnable request) {
        Connection connection = open(link, Channel.COMMAND);
        if (connection == null) {
            return;
        }
        int to = connection.host;
        connection.lastSentMs = world.send(host, to, connection.lastSentMs, () -> {
            if (to < 100) {
                world.nodes.get(to).receive(request);
            } else {
                SimSentinel peer = world.sentinels.get(to - 100);
                if (peer.up) {
                    request.run();
                }
            }
        });
    }

    /** Delivers a reply over the command connection. */
    private void reply(LinkId link, Happening happening) {
        Connection connection = connections.get(new Key(link, Channel.COMMAND));
        if (connection == null) {
            return;
        }
        connection.lastReceivedMs = world.send(connection.host, host, connection.lastReceivedMs, () -> {
            if (open(link, Channel.COMMAND) == connection) {
                feed(happening);
            }
        });
    }

    private void ping(LinkId link) {
        request(link, () -> {
            Connection connection = connections.get(new Key(link, Channel.COMMAND));
            if (connection != null && connection.host >= 100 && world.sentinels.get(connection.host - 100).paused) {
                return; // The kernel accepts the bytes, but the paused process does not reply.
            }
            Event.Pong answer = connection != null && connection.host < 100
                    ? world.nodes.get(connection.host).pong()
                    : Event.Pong.PONG;
            reply(link, m -> new Event.Ponged(m, link, answer));
        });
    }

    private void info(LinkId.ToNode link) {
        SimNode node = world.nodeAt(link.address());
        if (node != null) {
            request(link, () -> {
                var info = node.info();
                BitSet writes = (BitSet) node.writes.clone();
                reply(link, m -> {
                    redisRules.reported(node, writes);
                    return new Event.InfoArrived(m, link, info);
                });
            });
        }
    }

    private void atNode(LinkId.ToNode link, Consumer<SimNode> command) {
        SimNode node = world.nodeAt(link.address());
        if (node != null) {
            request(link, () -> command.accept(node));
        }
    }

    /** A command cannot change a node's role after the node has closed its connection. */
    private void slaveOf(Effect.SlaveOf e) {
        Connection connection = open(e.link(), Channel.COMMAND);
        atNode(e.link(), node -> {
            if (!Objects.requireNonNull(connection).reset || Objects.equals(e.master(), node.master)) {
                node.slaveOf(e.master(), this);
            }
        });
    }

    private void handOver(Effect.Handover e) {
        SimNode node = world.nodeAt(e.link().address());
        if (node != null) {
            request(e.link(), () -> {
                String refusal = node.handOver(e.replica(), e.timeoutMs());
                if (refusal != null) {
                    reply(e.link(), m -> new Event.HandoverRefused(m, e.link(), refusal));
                }
            });
        }
    }

    private void publish(LinkId link, Hello hello) {
        switch (link) {
            case LinkId.ToNode to -> {
                SimNode node = world.nodeAt(to.address());
                if (node != null) {
                    request(link, () -> {
                        for (SimSentinel sentinel : world.sentinels) {
                            sentinel.subscribe(node, hello);
                        }
                        reply(link, m -> new Event.HelloPublished(m, link, hello.master(), true));
                    });
                }
            }
            case LinkId.ToPeer to ->
                request(link, () -> {
                    SimSentinel peer = world.sentinel(to.runId());
                    if (peer != null) {
                        peer.feed(m -> new Event.HelloReceived(m, null, hello));
                        reply(link, m -> new Event.HelloPublished(m, link, hello.master(), true));
                    }
                });
        }
    }

    private void subscribe(SimNode node, Hello hello) {
        LinkId.ToNode link = new LinkId.ToNode(node.group, node.address);
        Connection connection = open(link, Channel.PUBSUB);
        if (connection != null) {
            // Hellos may be reordered, which must not matter.
            world.send(node.host, host, 0, () -> {
                if (connections.get(new Key(link, Channel.PUBSUB)) == connection) {
                    feed(m -> new Event.HelloReceived(m, link, hello));
                }
            });
        }
    }

    /** Delivers a message from the node on the hello channel that is not a hello. */
    void hearOther(SimNode node) {
        LinkId.ToNode link = new LinkId.ToNode(node.group, node.address);
        Connection connection = open(link, Channel.PUBSUB);
        if (connection != null) {
            world.send(node.host, host, 0, () -> {
                if (connections.get(new Key(link, Channel.PUBSUB)) == connection) {
                    feed(m -> new Event.PubsubHeard(m, link));
                }
            });
        }
    }

    private void ask(Effect.AskMasterDown e) {
        SimSentinel peer = world.sentinel(e.link().runId());
        if (peer == null) {
            return;
        }
        request(e.link(), () -> {
            long request = peer.requests++;
            peer.waiting.put(
                    request,
                    (down, leader, epoch) -> reply(
                            e.link(), m -> new Event.MasterDownAnswered(m, e.master(), peer.id, down, leader, epoch)));
            peer.feed(m -> new Event.MasterDownAsked(m, request, e.address(), e.epoch(), e.candidate()));
        });
    }
}
