package dev.vedette.store.state.change;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToStore.BacklogState;
import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.bus.local.ToStore.LostWrites;
import dev.vedette.bus.local.ToStore.MasterLink;
import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.bus.local.ToStore.SyncCounts;
import dev.vedette.syntax.RandomId;
import io.vertx.core.net.NetSocket;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This node's replication state, for INFO, ROLE, WAIT and write checks: its master, the link status, and its replicas
 * with their offsets. The store decides the role; the replication verticle reports the rest.
 */
public final class ReplicationState {

    private static final MasterLink NO_LINK = new MasterLink(0, LinkState.CONNECT, 0, 0, 0, null);

    /** Ends the replication ID of a replica that could not apply a command. The data files store the ID, so a restart keeps that fact. */
    private static final String REJECTED_SUFFIX = "dead".repeat(4);

    /** Like {@link #REJECTED_SUFFIX}, if the data may hold a part of that command or its transaction. */
    private static final String TORN_SUFFIX = "0bad0bad" + REJECTED_SUFFIX;

    private String replid = RandomId.next();
    private String replid2 = StreamIdentity.NO_REPLID;
    private long secondOffset = -1;
    private long term;
    private boolean emptied;
    private boolean startedEmpty;
    private String refusedReplid = "";
    private String emptyHistoryReplid = "";
    private long emptyHistoryOffset;
    private boolean streamBypassed;
    private @Nullable String masterHost;
    private int masterPort;
    private MasterLink link = NO_LINK;

    public final LinkHistory linkHistory = new LinkHistory();
    private long linkDownSinceMillis;
    private @Nullable NetSocket masterSocket;
    private long readOffset;
    private boolean streamKept;
    private BacklogState backlog = BacklogState.NONE;
    private boolean isSettled;
    private String failoverState = "no-failover";
    private @Nullable String rejectedCommand;
    private boolean torn;
    private @Nullable String stoppedReason;
    private @Nullable String replacedDataFile;
    private @Nullable String replacedDataError;
    private long lostWrites;
    private int lostFiles;
    private String lastLostFile = "";
    private SyncCounts counted = new SyncCounts(0, 0, 0);
    private SyncCounts countedBefore = counted;
    private final Map<Long, ReplicaProgress> replicas = new LinkedHashMap<>();
    private final Set<Long> readers = new HashSet<>();

    // ------------------------------------------------------------------ identity

    /** Returns the current replication ID. */
    public String replid() {
        return replid;
    }

    /** Returns the replication ID from before the last promotion, or 40 zeros. */
    public String replid2() {
        return replid2;
    }

    /** Returns the offset up to which {@link #replid2} is valid, or -1. */
    public long secondOffset() {
        return secondOffset;
    }

    /** Returns the replication IDs combined with the given offset. */
    public StreamIdentity identity(long offset) {
        return new StreamIdentity(replid, replid2, secondOffset, offset);
    }

    /** Starts a new replication history and forgets the old IDs. */
    public void renew() {
        restore(freshId(), StreamIdentity.NO_REPLID, -1);
    }

    private String freshId() {
        String id = RandomId.next();
        String suffix = torn ? TORN_SUFFIX : REJECTED_SUFFIX;
        return rejectedCommand == null ? id : id.substring(suffix.length()) + suffix;
    }

    /** Switches to a new replication ID at the offset, keeping the old one as {@link #replid2}. Used on promotion. */
    public void shift(long offset, String newReplid) {
        startedEmpty = false;
        replid2 = replid;
        secondOffset = offset + 1;
        replid = newReplid;
    }

    /**
     * Leaves the master's history at the offset, because one of its commands could not be applied.
     *
     * @param partlyApplied whether the command or its transaction has changed data
     */
    public void reject(String command, long offset, boolean partlyApplied) {
        rejectedCommand = command;
        torn |= partlyApplied;
        shift(offset, freshId());
    }

    /** Records that this replica does not reconnect until its role is set again. */
    public void stop(String reason) {
        stoppedReason = reason;
    }

    /** Returns the reason why replication is stopped, or null. */
    public @Nullable String stoppedReason() {
        return stoppedReason;
    }

    public void keepStream() {
        streamKept = true;
    }

    /** Ends the replication history, because further changes will be missing from it. */
    public void dropStream() {
        streamKept = false;
        startedEmpty = false;
        renew();
    }

    /** Adopts a master's replication ID after a full sync. */
    public void adopt(String newReplid) {
        restore(newReplid, StreamIdentity.NO_REPLID, -1);
        emptied = false;
        streamBypassed = false;
        replacedDataError = null;
        rejectedCommand = null;
        torn = false;
    }

    /**
     * Records that the data was flushed to make space for a full sync, which invalidates the replication ID and offset.
     */
    public void empty() {
        renew();
        emptied = true;
    }

    /** Returns whether this replica has flushed its data for a full sync that has not completed. */
    public boolean isEmptied() {
        return emptied;
    }

    public void markStreamBypassed() {
        streamBypassed = true;
    }

    /** Returns whether DEBUG may have changed the data without advancing the offset, since the last full sync. */
    public boolean isStreamBypassed() {
        return streamBypassed;
    }

    /** Restores the replication IDs from an RDB file or in a test. */
    public void restore(String newReplid, String newReplid2, long newSecondOffset) {
        startedEmpty &= !streamKept; // until then, no other node knows the ID
        if (rejectedCommand == null && newReplid.endsWith(REJECTED_SUFFIX)) {
            rejectedCommand = "unknown";
        }
        torn |= newReplid.endsWith(TORN_SUFFIX);
        replid = newReplid;
        replid2 = newReplid2;
        secondOffset = newSecondOffset;
    }

    public void setStartedEmpty(boolean value) {
        startedEmpty = value;
    }

    /** Returns whether this server loaded no keys at startup, and has been a master with one replication history since then. */
    public boolean startedEmpty() {
        return startedEmpty;
    }

    public void refuse(String peerReplid) {
        refusedReplid = peerReplid;
    }

    /** Returns the replication ID of the server with which this one refuses a full sync after the master's empty restart, or an empty string. */
    public String refusedReplid() {
        return refusedReplid;
    }

    /** Records that a replication history had no keys at this offset. Sentinels then promote no replica that has missed their deletion. */
    public void recordEmptyHistory(String historyReplid, long offset) {
        if (!historyReplid.equals(emptyHistoryReplid) || offset > emptyHistoryOffset) {
            emptyHistoryReplid = historyReplid;
            emptyHistoryOffset = offset;
        }
    }

    /** Returns the replication ID from {@link #recordEmptyHistory}, or an empty string. */
    public String emptyHistoryReplid() {
        return emptyHistoryReplid;
    }

    public long emptyHistoryOffset() {
        return emptyHistoryOffset;
    }

    // ------------------------------------------------------------------ role

    /** Returns whether this server is a replica and its role has not changed since the given term. */
    public boolean isReplicaIn(long givenTerm) {
        return term == givenTerm && isReplica();
    }

    /** Returns the term, which increases with every role change. */
    public long term() {
        return term;
    }

    public boolean isReplica() {
        return masterHost != null;
    }

    /** Returns the master's host, or null on a master. */
    public @Nullable String masterHost() {
        return masterHost;
    }

    /** Returns the master's port, or 0 on a master. */
    public int masterPort() {
        return masterPort;
    }

    /** Becomes a replica of the given master and starts a new term. */
    public void follow(String host, int port, long nowMillis) {
        linkDownSinceMillis = isReplica() && isLinkUp() ? nowMillis : 0;
        linkHistory.masterChanged(nowMillis);
        term++;
        masterSocket = null;
        masterHost = host;
        masterPort = port;
        link = NO_LINK;
        stoppedReason = null;
        startedEmpty = false;
        refusedReplid = "";
    }

    /** Becomes a master and starts a new term. */
    public void lead(long nowMillis) {
        linkHistory.masterChanged(nowMillis);
        term++;
        isSettled = true;
        masterSocket = null;
        masterHost = null;
        masterPort = 0;
        stoppedReason = null;
        replacedDataError = null;
        emptied = false;
        rejectedCommand = null;
        torn = false;
        refusedReplid = "";
    }

    public void failoverEntered(String state) {
        failoverState = state;
    }

    // ------------------------------------------------------------------ master link and backlog

    public void linkReported(MasterLink report, long nowMillis) {
        if (report.state() == LinkState.CONNECTED) {
            isSettled = true;
            linkDownSinceMillis = 0;
        } else if (isLinkUp()) {
            linkDownSinceMillis = nowMillis;
        }
        if (report.state() == LinkState.SYNC || report.state() == LinkState.CONNECTED) {
            refusedReplid = "";
        }
        link = report;
        masterSocket = report.socket();
        linkHistory.enter(report.state(), nowMillis);
    }

    public boolean isLinkUp() {
        return link.state() == LinkState.CONNECTED;
    }

    public void forgetMasterSocket() {
        masterSocket = null;
    }

    public void receivedUpTo(long offset) {
        readOffset = offset;
    }

    public void backlogReported(BacklogState report) {
        backlog = report;
    }

    public void replacedDataSaved(String file) {
        replacedDataFile = file;
        replacedDataError = null;
    }

    public void replacedDataNotSaved(String error) {
        replacedDataError = error;
    }

    /** The last report on the master link. Meaningful only on a replica. */
    public MasterLink link() {
        return link;
    }

    /** The time at which the link went down, in Unix milliseconds, or 0 if it was never up. */
    public long linkDownSinceMillis() {
        return linkDownSinceMillis;
    }

    /** The connection to the master, or null if none has been reported. */
    public @Nullable NetSocket masterSocket() {
        return masterSocket;
    }

    /** The offset up to which the master's stream has been received, whether applied or not. */
    public long readOffset() {
        return readOffset;
    }

    /**
     * Whether the replication verticle consumes the change stream: this node has or recently had replicas, or is part
     * of a replication history. Otherwise the stream is open only for the AOF, if at all.
     */
    public boolean isStreamKept() {
        return streamKept;
    }

    /** The backlog state last reported by the replication verticle. */
    public BacklogState backlog() {
        return backlog;
    }

    /**
     * Whether this node has synced with a master or has been a master itself. False on a new replica until its first
     * sync.
     */
    public boolean isSettled() {
        return isSettled;
    }

    /** INFO master_failover_state: no-failover, waiting-for-sync or failover-in-progress. */
    public String failoverState() {
        return failoverState;
    }

    /** The master's command that this replica could not apply. Null unless the replica still needs its full sync. */
    public @Nullable String rejectedCommand() {
        return rejectedCommand;
    }

    /** Whether the data may hold a part of a transaction, which is a state that the master never had. */
    public boolean isTorn() {
        return torn;
    }

    /** The last file to which this node saved its data before a full sync, or null. */
    public @Nullable String replacedDataFile() {
        return replacedDataFile;
    }

    /** Why that save fails and the full sync waits, or null. */
    public @Nullable String replacedDataError() {
        return replacedDataError;
    }

    // ------------------------------------------------------------------ sync statistics

    /** Stores the replication verticle's sync counts since startup. */
    public void counted(SyncCounts sinceStart) {
        counted = sinceStart;
    }

    /** Resets the sync counts (CONFIG RESETSTAT). */
    public void resetCounts() {
        countedBefore = counted;
    }

    /** Returns the full and partial sync counts since the last {@link #resetCounts}. */
    public SyncCounts counts() {
        return new SyncCounts(
                counted.full() - countedBefore.full(),
                counted.partialOk() - countedBefore.partialOk(),
                counted.partialErr() - countedBefore.partialErr());
    }

    // ------------------------------------------------------------------ lost writes

    /** Records that writes which a new master lacks were saved to a file. */
    public void lost(LostWrites writes) {
        lostWrites += writes.writes();
        lostFiles++;
        lastLostFile = writes.file();
    }

    /** Returns the number of lost writes since startup. */
    public long lostWrites() {
        return lostWrites;
    }

    /** Returns the number of lost-write files since startup. */
    public int lostFiles() {
        return lostFiles;
    }

    /** Returns the most recent lost-write file, or an empty string. */
    public String lastLostFile() {
        return lastLostFile;
    }

    // ------------------------------------------------------------------ replicas

    /** Returns the connected replicas by client ID, in connection order. */
    public Map<Long, ReplicaProgress> replicas() {
        return replicas;
    }

    /** Keeps a replica that stores no data, such as an import, from counting for WAIT and min-replicas-to-write. */
    public void addReader(long clientId) {
        readers.add(clientId);
    }

    public void removeReplica(long clientId) {
        replicas.remove(clientId);
        readers.remove(clientId);
    }

    /**
     * Returns the number of online replicas whose last acknowledgement is within the maximum lag
     * (min-replicas-max-lag). Like Redis, it compares whole seconds, so that a one-second limit works with
     * acknowledgements sent once a second.
     */
    public int goodReplicas(long nowMillis, long lagMillisMax) {
        return count(replica -> nowMillis / 1000 - replica.ackMillis() / 1000 <= lagMillisMax / 1000);
    }

    /** Returns the number of online replicas that have acknowledged the offset. */
    public int replicasAt(long offset) {
        return count(replica -> replica.ackOffset() >= offset);
    }

    /** Returns the number of online replicas that have fsynced their AOF up to the offset. */
    public int replicasSavedAt(long offset) {
        return count(replica -> replica.savedOffset() >= offset);
    }

    private int count(Predicate<ReplicaProgress> isThere) {
        int reached = 0;
        for (ReplicaProgress replica : replicas.values()) {
            if (replica.status() == ReplicaStatus.ONLINE
                    && isThere.test(replica)
                    && !readers.contains(replica.clientId())) {
                reached++;
            }
        }
        return reached;
    }
}
