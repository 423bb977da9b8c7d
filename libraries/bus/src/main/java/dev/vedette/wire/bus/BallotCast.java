package dev.vedette.wire.bus;

import io.vertx.core.json.JsonObject;

/**
 * Announces a sentinel's vote on the clustered bus. The voter also stores the ballot in the Hazelcast map {@link #MAP}.
 *
 * @param master the master's name
 * @param epoch the epoch of the election
 * @param voter the run ID of the sentinel that voted
 * @param leader the run ID of the sentinel that it voted for
 */
public record BallotCast(String master, long epoch, String voter, String leader) {

    /** The Hazelcast map of ballots. The key is {@code master/epoch/voter}, and the value is the leader's run ID. */
    public static final String MAP = "vedette.ballots";

    /** The address on which a voter publishes a ballot after the vote is fsynced. */
    public static final String ADDRESS = "vedette.sentinel.ballots";

    /** Returns this ballot's key in {@link #MAP}. */
    public String key() {
        return master + "/" + epoch + "/" + voter;
    }

    static final JsonCodec<BallotCast> CODEC = new JsonCodec<>(
            "vedette.BallotCast",
            b -> new JsonObject()
                    .put("master", b.master)
                    .put("epoch", b.epoch)
                    .put("voter", b.voter)
                    .put("leader", b.leader),
            j -> new BallotCast(
                    j.getString("master", ""),
                    j.getLong("epoch", 0L),
                    j.getString("voter", ""),
                    j.getString("leader", "")));
}
