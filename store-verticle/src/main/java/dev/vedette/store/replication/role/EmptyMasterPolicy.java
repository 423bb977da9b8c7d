package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToStore;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * Applies replica-refuse-empty-master to a master that has restarted without its data. With {@code auto}, the replica keeps its data
 * while sentinels monitor it, so that they can promote it. It does not if a client has just chosen that master with REPLICAOF.
 *
 * <p>A refusal can begin only in the master's first minute, because its own writes then count. Under sentinels it has no time limit: it
 * ends with a change of role, or when a sentinel or an operator accepts the master.
 */
public final class EmptyMasterPolicy {

    /** The time for the sentinels to reconnect to a server that has started. They try once per second. */
    static final long RECONNECT_MILLIS = 2000;

    /** The time after its start in which a master checks its replicas. */
    static final long FAILOVER_MILLIS = 60_000;

    private final Instance instance;
    private final Dataset dataset;
    private final FormerMaster formerMaster;
    private final Runnable notifySentinels;
    private long startedMillis;
    private long chosenTerm = -1;

    EmptyMasterPolicy(Instance instance, Dataset dataset, FormerMaster formerMaster, Runnable notifySentinels) {
        this.instance = instance;
        this.dataset = dataset;
        this.formerMaster = formerMaster;
        this.notifySentinels = notifySentinels;
    }

    void started() {
        startedMillis = instance.clock.tick();
    }

    /** The choice applies until the first sync with that master, or the next change of role. */
    void masterChosenByClient() {
        chosenTerm = dataset.replication.term();
    }

    void linked() {
        chosenTerm = -1;
    }

    /** Passes the number of keys to protect to {@code reply}. Soon after the start, it first waits for the sentinels to connect. */
    public void judge(ToStore.MasterLostData loss, LongConsumer reply) {
        long waitMillis = startedMillis + RECONNECT_MILLIS - instance.clock.nowMillis();
        if (waitMillis > 0 && hasMode("auto") && dataset.keyspace.size() > 0 && chosenTerm != loss.term()) {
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
        return dataset.replication.startedEmpty()
                && instance.clock.nowMillis() - startedMillis < FAILOVER_MILLIS
                && !hasMode("no")
                && !replid.startsWith("?")
                && !replid.equalsIgnoreCase(dataset.replication.replid())
                && user.equals(Objects.requireNonNullElse(instance.config.getStringOrNull("masteruser"), "default"));
    }

    /** On a master, records that a Redis or Valkey replica with this replication ID has data for the sentinels to promote. */
    void lastCopyFound(String replid) {
        if (dataset.replication.startedEmpty()) {
            dataset.replication.refuse(replid);
            notifySentinels.run();
        }
    }

    /** On a master, returns true if a replica with this replication ID gets no sync. */
    public boolean withholdsSync(String replid) {
        ReplicationState state = dataset.replication;
        return state.startedEmpty() && !replid.isEmpty() && replid.equals(state.refusedReplid()) && !hasMode("no");
    }

    /** Ends the refusal of a full sync from the master with this replication ID, which may be this server. Returns false if there is none. */
    public boolean accept(String masterReplid) {
        ReplicationState state = dataset.replication;
        if (state.refusedReplid().isEmpty()
                || !masterReplid.equals(state.isReplica() ? state.refusedReplid() : state.replid())) {
            return false;
        }
        state.refuse("");
        return true;
    }

    private long protectedKeys(ToStore.MasterLostData loss) {
        ReplicationState state = dataset.replication;
        boolean chosen = chosenTerm == loss.term();
        boolean begins = loss.recent() && (hasMode("yes") || (!chosen && formerMaster.isMonitoredNow()));
        boolean continues =
                !loss.replid().isEmpty() && loss.replid().equals(state.refusedReplid()) && formerMaster.isMonitored();
        boolean protects = (begins || continues) && !hasMode("no");
        long keys = protects ? dataset.keyspace.size() : 0;
        // The sentinels promote a replica that reports this, so data that a client brought along must not count.
        String refused = keys > 0 && !chosen ? loss.replid() : "";
        if (state.isReplicaIn(loss.term()) && !refused.equals(state.refusedReplid())) {
            state.refuse(refused);
            notifySentinels.run();
        }
        return keys;
    }

    private boolean hasMode(String mode) {
        return instance.config.getString("replica-refuse-empty-master").equals(mode);
    }
}
