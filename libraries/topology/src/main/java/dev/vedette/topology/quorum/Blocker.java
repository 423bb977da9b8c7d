package dev.vedette.topology.quorum;

import java.util.Locale;

/** Why a node cannot commit writes. */
public enum Blocker {
    NO_MAP(
            "This server has no role yet. Check that at least three sentinels monitor it and that a majority of them is running."),
    NOT_PROMOTED(
            "This server was the master, but it has restarted or lost its data. The sentinels will promote an in-sync copy; if none is left, use SENTINEL QUORUM RECOVER-SHARD, first with DRYRUN."),
    TOO_FEW_COPIES("The in-sync set is too small. Start a replica, or wait for it to finish synchronizing."),
    REPLICAS_UNRESPONSIVE("Too few in-sync replicas are responding. Restart them or add a replica."),
    WAITING_FOR_VOTERS(
            "An unresponsive replica has not been removed from the in-sync set yet. Check that a majority of the sentinels is running and can reach this server.");

    private final String advice;

    Blocker(String advice) {
        this.advice = advice;
    }

    /** Returns the name used in INFO. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String advice(boolean sharded) {
        if (sharded && this == NO_MAP) {
            return "The voters have not confirmed this node's role since it started. See CLUSTER VOTERS.";
        }
        return sharded ? advice.replace("SENTINEL QUORUM", "CLUSTER").replace("sentinels", "voters") : advice;
    }
}
