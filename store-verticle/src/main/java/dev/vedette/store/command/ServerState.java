package dev.vedette.store.command;

import dev.vedette.store.appendonly.AppendOnlyState;
import dev.vedette.store.change.AckRequests;
import dev.vedette.store.change.ChangeStream;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.session.Session;
import dev.vedette.store.snapshot.PersistenceState;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What commands work on, for one node: the keyspace, the clients, what they watch, wait for and subscribe to, the change
 * stream, the replication state, counters, settings. It only holds these; none of them knows it.
 *
 * <p>Thread: the event loop.
 */
public final class ServerState {

    public final Keyspace keyspace;
    public final CommandTable commands;

    /** What the configuration file, the command line and CONFIG SET say. */
    public final ServerConfig config;
    /** The part of it that is read often. */
    public final Settings settings = new Settings();
    /** What the process around this server is. */
    public final NodeFacts facts;

    public final System.Logger log;
    public final Clock clock;

    // ------------------------------------------------------------------ clients

    public final ClientRegistry clients = new ClientRegistry();
    public final Watches watches = new Watches();
    public final KeyWaits keyWaits = new KeyWaits();
    public final PubSub pubSub = new PubSub();
    /** Who is to hear of keys that change. */
    public final Tracking tracking;
    /** Clients that sent MONITOR. */
    public final Set<Session> monitors = new LinkedHashSet<>();
    /** Who paused the clients. */
    public final Pauses pauses;
    /** Keys that are being moved to other servers. */
    public final Migrations migrations;
    /** How to reach other servers. */
    public final OtherServers otherServers;

    // ------------------------------------------------------------------ changes

    public final ChangeStream changes;
    public final ReplicationState replication = new ReplicationState();
    /** Asks replicas for acknowledgements. */
    public final AckRequests ackRequests;
    /** Tells everyone who has to know of a key that changes. */
    public final KeyChanges keyChanges;
    /** How saving and loading stand. */
    public final PersistenceState persistence = new PersistenceState();
    /** How the append-only file stands. */
    public final AppendOnlyState appendOnly = new AppendOnlyState();

    // ------------------------------------------------------------------ figures

    public final ServerStats stats = new ServerStats();
    /** The commands that took long. */
    public final SlowLog slowLog = new SlowLog();
    /** What made clients wait. */
    public final LatencyMonitor latency = new LatencyMonitor(settings);
    /** How much memory is in use. */
    public final MemoryUse memory;
    /** How much of it clients hold, and which go when that is too much. */
    public final ClientMemory clientMemory;
    /** How much more the process can hold. */
    public final MemoryRoom room;
    /** Hears of each command that failed for want of memory. */
    public Consumer<OutOfMemoryError> outOfMemory = error -> {};
    /** Completes when the server listens where the last CONFIG SET asked for. */
    public Future<?> listening = Future.succeededFuture();
    /** Wall-clock milliseconds when the server started. */
    public final long startMillis;
    /** 40 hexadecimal characters that name this run (INFO run_id). */
    public final String runId = ReplicationState.newReplid();

    /** State over that keyspace; {@code wallMillis} is the clock in wall-clock milliseconds. */
    public ServerState(
            Keyspace keyspace,
            ChangeStream changes,
            CommandTable commands,
            ServerConfig config,
            NodeFacts facts,
            Timers timers,
            LongSupplier wallMillis,
            OtherServers otherServers,
            System.Logger log) {
        this.keyspace = keyspace;
        this.changes = changes;
        this.commands = commands;
        this.config = config;
        this.facts = facts;
        this.otherServers = otherServers;
        this.log = log;
        settings.follow(config, keyspace);
        clock = new Clock(keyspace, wallMillis, timers);
        startMillis = clock.tick();
        persistence.lastSaveMillis = startMillis;
        ackRequests = new AckRequests(replication, changes);
        pauses = new Pauses(clock, clients);
        migrations = new Migrations(pauses);
        tracking = new Tracking(clients, clock, settings);
        ClientBytes clientBytes = new ClientBytes(clients, clock);
        memory = new MemoryUse(keyspace, clientBytes, changes, replication, stats, config);
        room = new MemoryRoom(keyspace, clientBytes, memory, clock, log);
        ClientMemory held = new ClientMemory(clients, clientBytes, room, settings, stats, clock, log);
        clientMemory = held;
        config.onChange(
                changed -> {
                    held.limitChanged();
                    return null;
                },
                "maxmemory",
                "maxmemory-clients");
        keyChanges = new KeyChanges(watches, keyWaits, tracking, pubSub, changes, replication, settings, stats);
        keyspace.setListener(keyChanges);
    }

    /** See {@link Clock#tick}. */
    public long tick() {
        return clock.tick();
    }

    /** See {@link Clock#nowMillis}. */
    public long nowMillis() {
        return clock.nowMillis();
    }
}
