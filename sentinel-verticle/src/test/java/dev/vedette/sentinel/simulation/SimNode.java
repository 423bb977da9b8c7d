package dev.vedette.sentinel.simulation;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.DatasetSummary;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Info.Role;
import dev.vedette.sentinel.decide.Persistence;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A simulated data node with a role, an offset and a replication link. The link is up from the end of a sync until the
 * master fails. The dataset is a number that identifies the empty start that it grew from, or 0 if it is empty.
 */
final class SimNode {

    private static final long LINK_TIMEOUT_MS = 1500;
    private static final long KEYS = 100;
    private static final long SAVE_PERIOD_MS = 1000;

    final World world;
    final int host;
    final String group;
    final Address address;
    int priority = 100;
    boolean announced = true;
    boolean rewritesConfig = true;

    /** Whether it supports FAILOVER. */
    boolean handsOver = true;

    /** Whether its masterauth is wrong, so that it cannot open a replication link. */
    boolean wrongPassword;

    /** Whether the replication stream is delayed, although the link is up. */
    boolean lags;

    boolean loadingIndexes;

    /** Whether its master lists it under another address, as behind NAT. */
    boolean translated;

    /** Whether it has no persistence, so that it always restarts empty. */
    boolean diskless;

    private long pausedUntilMs;

    /** False for a Redis server. */
    boolean vedette = true;

    /** The last FAILOVER; initially an idle one. */
    private SimHandover handover = new SimHandover(this, this);

    /** Whether it refuses to follow a master that has lost its data. */
    boolean refusesEmptyMaster;

    /** Whether masteruser lacks +info and +pubsub, so that it only suspects an emptied master, in that master's first minute. */
    boolean lacksPermissions;

    /** The repl-diskless-sync-delay of a master. */
    long syncDelayMs;

    /** The time without writes after a master has become empty. */
    long quietMs = Long.MAX_VALUE / 2;

    /** How often CLIENT KILL has disconnected the clients. */
    int disconnections;

    boolean up = true;
    boolean paused;
    String runId;

    @Nullable
    Address master;

    @Nullable
    Address configuredMaster;

    long replid;
    long replid2;
    long sharedOffset = -1;
    long offset;
    long data;
    BitSet writes = new BitSet();
    boolean linkUp;

    /** Whether it reports that it is loading. */
    boolean loading;

    /** Whether its snapshots fail from now on. */
    boolean diskFull;

    /** Whether it takes snapshots. Without them, a full disk has no effect. */
    boolean saves = true;

    /** The reply to PING while the node has no error of its own. */
    Event.Pong answer = Event.Pong.PONG;

    private boolean saveFailed;
    private long lastSaveMs;

    /** Whether it has restarted as an empty master, and has not synced with another server since. */
    boolean lostData;

    /** How long it counts as just started. */
    long youngMs = DatasetSummary.YOUNG_SECONDS * 1000;

    /** The last time at which it had data. */
    long heldDataMs = -1;

    private boolean loadedNothing;
    private boolean startedEmpty;
    /** The replication ID of the emptied master, or on that master of the replica, that it refuses until a sentinel decides, or 0. */
    private long refusedReplid;

    private long acceptedReplid;
    private DatasetSummary.@Nullable Position emptyHistory;

    private long failedMs = Long.MIN_VALUE;
    private long emptySinceMs;
    private long youngUntilMs;
    private int linkLife;
    private long linkDownSinceMs = -1;
    private long lastContactMs;
    private long syncDoneMs = -1;
    private int lives;
    private final List<Runnable> backlog = new ArrayList<>();

    SimNode(World world, int host, String group, Address address) {
        this.world = world;
        this.host = host;
        this.group = group;
        this.address = address;
        this.runId = newRunId();
        this.replid = world.random.nextLong();
        this.data = world.newData();
    }

    /** Starts as a replica. */
    SimNode following(SimNode other) {
        master = other.address;
        configuredMaster = other.address;
        data = 0;
        return this;
    }

    private String newRunId() {
        return String.format("%02d%02d", host, lives++) + "0".repeat(36);
    }

    String name() {
        return "node" + (host + 1);
    }

    Role role() {
        return master == null ? Role.MASTER : Role.REPLICA;
    }

    // ------------------------------------------------------------------ replication

    /** Called every 100 ms. */
    void replicate() {
        if (isFailing()) {
            failedMs = world.now();
        }
        if (!up || paused) {
            return;
        }
        if (saves && world.now() - lastSaveMs >= SAVE_PERIOD_MS) {
            saveFailed = diskFull;
            lastSaveMs = saveFailed ? lastSaveMs : world.now();
        }
        if (data != 0) {
            heldDataMs = world.now();
        }
        Address followed = master;
        if (followed == null) {
            if (acceptsWrites()) {
                offset += 10;
                world.writes.write(this);
            }
            if (acceptsWrites() && data == 0 && world.now() - emptySinceMs >= quietMs) {
                data = world.newData();
            }
            return;
        }
        SimNode other = world.nodeAt(followed);
        boolean contact =
                other != null && other != this && other.up && !other.paused && world.reachBothWays(host, other.host);
        if (contact) {
            lastContactMs = world.now();
        }
        if (linkUp) {
            if (contact && other != null && other.lives == linkLife) {
                if (!lags && (other.replid == replid || other.linkUp || other.master == null)) {
                    copy(other);
                }
            } else if (contact) {
                down();
            } else if (other == null || !other.up || world.now() - lastContactMs > LINK_TIMEOUT_MS) {
                down();
            }
        } else if (!contact || other == null || (other.master != null && !other.linkUp) || refuses(other)) {
            syncDoneMs = -1;
        } else if (syncDoneMs < 0) {
            syncDoneMs =
                    world.now() + (other.replid == replid ? 200 : other.syncDelayMs + world.random.nextLong(300, 1200));
        } else if (world.now() >= syncDoneMs) {
            syncDoneMs = -1;
            linkUp = true;
            linkLife = other.lives;
            if (vedette && data == 0 && offset > 0 && isEmptiedMaster(other)) {
                emptyHistory = new DatasetSummary.Position(Long.toHexString(replid), offset);
            }
            copy(other);
        }
    }

    private boolean isFailing() {
        long cutOff = world.sentinels.stream()
                .filter(sentinel -> !world.reachBothWays(host, sentinel.host) || !sentinel.isConnectedTo(this))
                .count();
        return !up || paused || pong() != Event.Pong.PONG || world.loss > 0 || 2 * cutOff > world.sentinels.size();
    }

    /** Returns true if most sentinels could not get a PONG from it at some point of this time, or lost packets delayed them. */
    boolean failedWithin(long ms) {
        return isFailing() || failedMs >= world.now() - ms;
    }

    /** Tells the sentinels that it has left the Hazelcast cluster. */
    void leaveBus() {
        world.say("bus", "loses " + name());
        failedMs = world.now();
        world.sentinels.forEach(sentinel -> sentinel.feed(m -> new Event.MemberLeft(m, address)));
    }

    boolean acceptsWrites() {
        return !handover.writesPaused && !saveFailed && world.now() >= pausedUntilMs;
    }

    /** Handles CLIENT PAUSE, and returns the offset. */
    long pauseWrites(long ms) {
        pausedUntilMs = world.now() + ms;
        return offset;
    }

    private boolean refuses(SimNode other) {
        if (wrongPassword || handover.isRunning()) {
            return true;
        }
        boolean begins = refusesEmptyMaster && data != 0 && isEmptiedMaster(other) && acceptedReplid != other.replid;
        if (begins && vedette && !lacksPermissions) {
            refusedReplid = other.replid;
        }
        return (begins && lacksPermissions)
                || refusedReplid == other.replid
                || (other.startedEmpty && other.refusedReplid == replid)
                || (refusesEmptyMaster && data != 0 && other.data == 0 && other.replid != replid);
    }

    private boolean isEmptiedMaster(SimNode other) {
        boolean lacksWrites = other.replid != replid && (other.replid2 != replid || other.sharedOffset < offset);
        return other.startedEmpty && other.isYoung() && lacksWrites;
    }

    private boolean isYoung() {
        return world.now() < youngUntilMs;
    }

    /** Handles SLAVEOF replid ACCEPT. */
    void accept(String masterReplid) {
        long id = Long.parseUnsignedLong(masterReplid, 16);
        if (refusedReplid != 0 && id == (master == null ? replid : refusedReplid)) {
            world.say(name(), "accepts the emptied master");
            acceptedReplid = id;
            refusedReplid = 0;
        }
    }

    /** Handles SLAVEOF replid REFUSE. */
    void refuse(String peerReplid) {
        long id = Long.parseUnsignedLong(peerReplid, 16);
        boolean applies = master == null
                ? startedEmpty && acceptedReplid != replid
                : !linkUp && data != 0 && acceptedReplid != id;
        if (refusesEmptyMaster && applies && id != replid) {
            refusedReplid = id;
        }
    }

    void disconnectReplicas() {
        world.nodes.stream().filter(node -> address.equals(node.master)).forEach(SimNode::down);
    }

    private void copy(SimNode other) {
        refusedReplid = 0;
        lostData = false;
        replid = other.replid;
        replid2 = other.replid2;
        sharedOffset = other.sharedOffset;
        offset = other.offset;
        if (data != 0 && other.data == 0) {
            emptySinceMs = world.now();
        }
        data = other.data;
        writes = (BitSet) other.writes.clone();
    }

    boolean hasWritesOf(SimNode other) {
        long shared = replid == other.replid ? offset : replid2 == other.replid ? sharedOffset : -1;
        return data == other.data && shared >= other.offset;
    }

    /** Starts a new replication history at the current offset. */
    private void branchOff() {
        replid2 = replid;
        sharedOffset = offset;
        replid = world.random.nextLong();
    }

    /** Announces a role change on the hello channel, as a Vedette server does. */
    private void notifySentinels() {
        for (SimSentinel sentinel : world.sentinels) {
            sentinel.hearOther(this);
        }
    }

    void down() {
        linkDownSinceMs = linkUp ? world.now() : linkDownSinceMs;
        linkUp = false;
        syncDoneMs = -1;
    }

    // ------------------------------------------------------------------ commands

    /** Runs a received command, or queues it while the process is paused. */
    void receive(Runnable command) {
        if (!up) {
            return;
        }
        if (paused) {
            backlog.add(command);
        } else {
            command.run();
        }
    }

    Event.Pong pong() {
        if (answer != Event.Pong.PONG) {
            return answer;
        }
        return loading ? Event.Pong.ALIVE : saveFailed && master == null ? Event.Pong.MISCONF : Event.Pong.PONG;
    }

    Info info() {
        List<Address> replicas = new ArrayList<>();
        if (master == null) {
            for (SimNode node : world.nodes) {
                if (node.up && node.linkUp && !node.translated && address.equals(node.master)) {
                    replicas.add(node.address);
                }
            }
        }
        long downSeconds = linkDownSinceMs < 0 ? -1 : (world.now() - linkDownSinceMs) / 1000;
        long downMs = master == null || linkUp ? 0 : downSeconds * 1000;
        DatasetSummary contents = new DatasetSummary(
                Long.toHexString(replid),
                replid2 == 0 ? "" : Long.toHexString(replid2),
                sharedOffset,
                offset,
                loading ? DatasetSummary.KEYS_UNKNOWN : data == 0 ? 0 : KEYS,
                loadedNothing,
                refusedReplid == 0 ? "" : Long.toHexString(refusedReplid),
                isYoung(),
                emptyHistory);
        return new Info(
                runId,
                role(),
                master,
                master != null && linkUp,
                downMs,
                priority,
                offset,
                announced,
                replicas,
                contents,
                new Persistence(loading, saveFailed, 1 + lastSaveMs / 1000, loadingIndexes, diskless),
                handover.isRunning(),
                vedette);
    }

    void flushAll() {
        if (!acceptsWrites()) {
            return;
        }
        world.say(name(), "deletes all keys");
        data = 0;
        offset += 10;
        emptySinceMs = world.now();
    }

    /** Applies a sentinel's SLAVEOF and the commands that accompany it. */
    void slaveOf(@Nullable Address newMaster, SimSentinel orderedBy) {
        if (!Objects.equals(newMaster, master) && !handover.isRunning()) {
            world.say(name(), newMaster == null ? "is now a master" : "now follows " + newMaster);
            follow(newMaster);
            if (newMaster == null) {
                world.writes.promoted(this, orderedBy.redisRules.keptByPromotionOf(this));
            }
        }
        rewriteConfig();
        notifySentinels();
        disconnectClients(orderedBy);
    }

    void follow(@Nullable Address newMaster) {
        if (master == null) {
            linkDownSinceMs = -1;
        } else if (newMaster == null) {
            branchOff();
        }
        master = newMaster;
        startedEmpty = false;
        refusedReplid = 0;
        down();
    }

    void rewriteConfig() {
        if (rewritesConfig) {
            configuredMaster = master;
        }
    }

    void disconnectClients(SimSentinel orderedBy) {
        disconnections++;
        for (SimSentinel sentinel : world.sentinels) {
            sentinel.killedBy(this, sentinel == orderedBy);
        }
    }

    /**
     * Handles FAILOVER TO: once the replica has caught up, the two swap roles.
     *
     * @return the error, or null if the failover starts
     */
    @Nullable
    String handOver(Address to, long timeoutMs) {
        if (!handsOver) {
            return "ERR unknown command 'FAILOVER'";
        }
        if (handover.isRunning()) {
            return "ERR FAILOVER already in progress.";
        }
        if (master != null) {
            return "ERR FAILOVER is not valid when server is a replica.";
        }
        SimNode other = world.nodeAt(to);
        if (other == null || !address.equals(other.master)) {
            return "ERR FAILOVER target HOST and PORT is not a replica.";
        }
        handover = new SimHandover(this, other);
        handover.begin(timeoutMs);
        return null;
    }

    /** Returns true if it is a master, or becomes one again if its FAILOVER is aborted. */
    boolean mayTakeWrites() {
        return master == null || handover.isRunning();
    }

    void abortHandover() {
        handover.machine.abort("Failover manually aborted");
    }

    /** Completes FAILOVER: the other node accepts PSYNC FAILOVER from this one. */
    void swapWith(SimNode other) {
        world.say(name(), "changes places with " + other.name());
        notifySentinels();
        other.notifySentinels();
        other.follow(null);
        copy(other);
        linkUp = true;
        linkLife = other.lives;
        lastContactMs = world.now();
    }

    // ------------------------------------------------------------------ faults

    void crash() {
        if (!up) {
            return;
        }
        world.say(name(), "crashes");
        up = false;
        failedMs = world.now();
        handover.machine.end();
        paused = false;
        backlog.clear();
        for (SimSentinel sentinel : world.sentinels) {
            sentinel.lost(this);
        }
    }

    void restart(boolean losesData) {
        if (up) {
            return;
        }
        boolean empty = losesData || diskless;
        pausedUntilMs = 0;
        up = true;
        runId = newRunId();
        boolean wasReplica = master != null;
        master = configuredMaster;
        if (empty) {
            replid = world.random.nextLong();
            replid2 = 0;
            sharedOffset = -1;
            offset = 0;
            writes.clear();
            data = 0;
        } else if (master == null) {
            branchOff();
        }
        if (master == null) {
            world.writes.restarted(this);
        }
        loadedNothing = data == 0;
        startedEmpty = loadedNothing && master == null;
        lostData |= startedEmpty;
        refusedReplid = data != 0 && wasReplica && master != null ? refusedReplid : 0;
        acceptedReplid = 0;
        emptyHistory = null;
        youngUntilMs = world.now() + youngMs;
        saveFailed = false;
        lastSaveMs = world.now();
        emptySinceMs = world.now();
        down();
        linkDownSinceMs = -1;
        world.say(
                name(),
                "starts as " + (master == null ? "a master" : "a replica of " + master) + (empty ? ", empty" : ""));
    }

    void pause() {
        if (up && !paused) {
            world.say(name(), "is stopped");
            paused = true;
        }
    }

    void resume() {
        if (paused) {
            world.say(name(), "goes on");
            paused = false;
            List<Runnable> waiting = new ArrayList<>(backlog);
            backlog.clear();
            waiting.forEach(Runnable::run);
        }
    }
}
