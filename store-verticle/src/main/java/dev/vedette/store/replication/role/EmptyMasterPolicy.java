package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToStore;
import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.bus.local.ToStore.MasterLostData.Evidence;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * Applies replica-refuse-empty-master to a master that has restarted without its data. With {@code auto}, the replica keeps its data
 * while sentinels monitor it, so that they can promote it. It does not if a client has just chosen that master with REPLICAOF.
 *
 * <p>A server begins a refusal only in the master's first minute, because the master's own writes then count. Under sentinels it has no
 * time limit, and outlasts a restart of the replica: it ends with a change of role, or when a sentinel or an operator accepts the master.
 */
public final class EmptyMasterPolicy {

    /** The time for the sentinels to reconnect to a server that has started. They try once per second. */
    static final long RECONNECT_MILLIS = 2000;

    /** The time after its start in which a master checks its replicas. */
    static final long FAILOVER_MILLIS = 60_000;

    private static final Pattern REPLID = Pattern.compile("\\p{XDigit}{40}");

    private final Instance instance;
    private final Dataset dataset;
    private final FormerMaster formerMaster;
    private final Runnable notifySentinels;
    private final RefusalFile file;
    private long startedMillis;
    private long chosenTerm = -1;
    /** The replication ID of the master that a sentinel or an operator has accepted. It may be this server's. */
    private String acceptedReplid = "";
    /** The replication ID of a master whose refusal applies even if no sentinel has monitored this process. */
    private String confirmedReplid = "";

    EmptyMasterPolicy(Instance instance, Dataset dataset, FormerMaster formerMaster, Runnable notifySentinels) {
        this.instance = instance;
        this.dataset = dataset;
        this.formerMaster = formerMaster;
        this.notifySentinels = notifySentinels;
        file = new RefusalFile(instance);
    }

    void started() {
        startedMillis = instance.clock.tick();
    }

    /** On a replica that has just started, continues the refusal of its previous process. */
    void resumeRefusal() {
        if (dataset.keyspace.size() > 0 && !hasMode("no") && !dataset.control.isManaged()) {
            confirmedReplid = file.read();
            dataset.replication.refuse(confirmedReplid);
        }
    }

    /** The choice applies until the first sync with that master, or the next change of role. */
    void masterChosenByClient() {
        chosenTerm = dataset.replication.term();
    }

    /** Call when this replica has a link to its master, or has been promoted. */
    void settled() {
        chosenTerm = -1;
        file.delete();
    }

    /** Passes the number of keys to protect to {@code reply}. Soon after the start, it first waits for the sentinels to connect. */
    public void judge(ToStore.MasterLostData loss, LongConsumer reply) {
        long waitMillis = startedMillis + RECONNECT_MILLIS - instance.clock.nowMillis();
        boolean mayBegin = loss.evidence() != Evidence.NONE && chosenTerm != loss.term();
        if (mayBegin && dataset.keyspace.size() == 0 && !dataset.changes.hasLocalWrites()) {
            dataset.replication.recordEmptyHistory(dataset.replication.replid(), dataset.changes.offset());
        }
        if (mayBegin && waitMillis > 0 && hasMode("auto") && dataset.keyspace.size() > 0) {
            instance.clock.after(Math.min(waitMillis, RECONNECT_MILLIS), () -> reply.accept(protectedKeys(loss)));
        } else {
            reply.accept(protectedKeys(loss));
        }
    }

    /**
     * On a master, returns true if the sender of a PSYNC may have data that this server lost in its restart. The check that follows sends
     * masterauth to an address that the sender has announced, so the sender must have logged in as that user.
     */
    public boolean mayHoldLostData(String user, String replid) {
        return mayWithhold()
                && instance.clock.nowMillis() - startedMillis < FAILOVER_MILLIS
                && !replid.startsWith("?")
                && !replid.equalsIgnoreCase(dataset.replication.replid())
                && user.equals(Objects.requireNonNullElse(instance.config.getStringOrNull("masteruser"), "default"));
    }

    /** On a master, records that a Redis or Valkey replica with this replication ID has data for the sentinels to promote. */
    void lastCopyFound(String replid) {
        if (mayWithhold()) {
            report(replid);
        }
    }

    private boolean mayWithhold() {
        ReplicationState state = dataset.replication;
        return state.startedEmpty() && !hasMode("no") && !acceptedReplid.equals(state.replid());
    }

    /**
     * Refuses the full sync with the server that has this replication ID, for a sentinel that has detected the loss. It may know more than
     * masteruser can query. Returns false if this server's state or setting rules that out.
     */
    public boolean refuse(String peerReplid) {
        ReplicationState state = dataset.replication;
        if (!REPLID.matcher(peerReplid).matches() || peerReplid.equals(state.replid())) {
            return false;
        }
        if (!state.isReplica()) {
            lastCopyFound(peerReplid);
            return withholdsSync(peerReplid);
        }
        if (state.isLinkUp() || state.link().state() == LinkState.SYNC || keysToProtectFrom(peerReplid) == 0) {
            return false;
        }
        confirmedReplid = peerReplid;
        file.write(peerReplid);
        report(peerReplid);
        return true;
    }

    /** On a master, returns true if a replica with this replication ID gets no sync. */
    public boolean withholdsSync(String replid) {
        return mayWithhold() && !replid.isEmpty() && replid.equals(dataset.replication.refusedReplid());
    }

    /** Ends the refusal of a full sync from the master with this replication ID, which may be this server. Returns false if there is none. */
    public boolean accept(String masterReplid) {
        ReplicationState state = dataset.replication;
        if (state.refusedReplid().isEmpty()
                || !masterReplid.equals(state.isReplica() ? state.refusedReplid() : state.replid())) {
            return false;
        }
        acceptedReplid = masterReplid;
        state.refuse("");
        file.delete();
        return true;
    }

    private long protectedKeys(ToStore.MasterLostData loss) {
        ReplicationState state = dataset.replication;
        boolean chosen = chosenTerm == loss.term();
        boolean begins =
                loss.evidence() != Evidence.NONE && (hasMode("yes") || (!chosen && formerMaster.isMonitoredNow()));
        boolean underSentinels = formerMaster.isMonitored() || loss.replid().equals(confirmedReplid);
        boolean continues = underSentinels && loss.replid().equals(state.refusedReplid());
        long keys = begins || continues ? keysToProtectFrom(loss.replid()) : 0;
        // The sentinels promote a replica that reports this, so data that a client brought along must not count.
        boolean reported = keys > 0 && !chosen && (continues || loss.evidence() == Evidence.CERTAIN);
        if (state.isReplicaIn(loss.term())) {
            if (reported && underSentinels) {
                file.write(loss.replid());
            }
            report(reported ? loss.replid() : "");
        }
        return keys;
    }

    private long keysToProtectFrom(String masterReplid) {
        return hasMode("no") || masterReplid.equals(acceptedReplid) ? 0 : dataset.keyspace.size();
    }

    private void report(String refusedReplid) {
        if (!refusedReplid.equals(dataset.replication.refusedReplid())) {
            dataset.replication.refuse(refusedReplid);
            notifySentinels.run();
        }
    }

    private boolean hasMode(String mode) {
        return instance.config.getString("replica-refuse-empty-master").equals(mode);
    }
}
