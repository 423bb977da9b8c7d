package dev.vedette.store.command;

import dev.vedette.store.appendonly.AppendOnlyState;
import dev.vedette.store.change.AckRequests;
import dev.vedette.store.change.ChangeStream;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.session.Session;
import dev.vedette.store.snapshot.PersistenceState;
import dev.vedette.wire.tls.Reloadable;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the per-node state that commands operate on: the keyspace, clients, watches, blocked clients, subscriptions,
 * the change stream, replication state, statistics and settings. None of these parts refers back to this object.
 *
 * <p>Thread: the event loop.
 */
public final class ServerState {

    public final Keyspace keyspace;
    public final CommandTable commands;

    /** The configuration from the file, the command line and CONFIG SET. */
    public final ServerConfig config;
    /** Cached values of the directives that hot paths read. */
    public final Settings settings = new Settings();
    /** Information about the server's process. */
    public final NodeFacts facts;

    public final System.Logger log;
    public final Clock clock;

    // ------------------------------------------------------------------ clients

    public final ClientRegistry clients = new ClientRegistry();
    public final Watches watches = new Watches();
    public final KeyWaits keyWaits = new KeyWaits();
    public final PubSub pubSub = new PubSub();
    /** Client-side caching state (CLIENT TRACKING). */
    public final Tracking tracking;
    /** Clients that sent MONITOR. */
    public final Set<Session> monitors = new LinkedHashSet<>();
    /** The active client pauses. */
    public final Pauses pauses;
    /** Keys that MIGRATE is transferring. */
    public final Migrations migrations;
    /** Sends commands to other servers. */
    public final OtherServers otherServers;

    // ------------------------------------------------------------------ changes

    public final ChangeStream changes;
    public final ReplicationState replication = new ReplicationState();
    /** Requests acknowledgements from replicas. */
    public final AckRequests ackRequests;
    /** Dispatches notifications of key changes. */
    public final KeyChanges keyChanges;
    /** The state of RDB saving and of loading. */
    public final PersistenceState persistence = new PersistenceState();
    /** The state of the AOF. */
    public final AppendOnlyState appendOnly = new AppendOnlyState();

    // ------------------------------------------------------------------ statistics and memory

    public final ServerStats stats = new ServerStats();
    public final SlowLog slowLog = new SlowLog();
    public final LatencyMonitor latency = new LatencyMonitor(settings);
    /** Computes used_memory. */
    public final MemoryUse memory;
    /** Accounts for client memory and evicts clients. */
    public final ClientMemory clientMemory;
    /** Tracks the headroom before the process runs out of memory. */
    public final MemoryHeadroom room;
    /** Notified when a command throws an OutOfMemoryError. */
    public Consumer<OutOfMemoryError> outOfMemory = error -> {};
    /** Completes when the server is listening on the addresses from the last CONFIG SET. */
    public Future<?> listening = Future.succeededFuture();
    /** Returns the certificates in use, or null without TLS. */
    public Supplier<@Nullable Reloadable> encryption = () -> null;
    /** The server's start time in Unix milliseconds. */
    public final long startMillis;
    /** The random 40-character hexadecimal ID of this server run (INFO run_id). */
    public final String runId = ReplicationState.newReplid();

    /** Creates the state for a keyspace. {@code wallMillis} supplies the time in Unix milliseconds. */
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
        room = new MemoryHeadroom(keyspace, clientBytes, memory, clock, log);
        ClientMemory held = new ClientMemory(clients, clientBytes, room, settings, stats, clock, log);
        clientMemory = held;
        config.onChange(
                changed -> {
                    held.limitChanged();
                    return null;
                },
                "maxmemory",
                "maxmemory-clients");
        keyChanges = new KeyChanges(watches, keyWaits, tracking, pubSub, changes, settings, stats);
        keyspace.setListener(keyChanges);
    }

    /** Deletes all keys and notifies watching, tracking and blocked clients. */
    public void deleteAllKeys() {
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            keyChanges.emptied(keyspace.database(i));
            keyspace.database(i).clear();
            keyWaits.databaseChanged(i);
        }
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
