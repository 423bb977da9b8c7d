package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Another sentinel's view of one master, and its vote for that master. The connection to it is in {@link Peer}.
 *
 * @param runId its run ID, the key in {@link Master#sentinels()}
 * @param address the address that it listens on
 * @param health its SDOWN state, using this master's down-after-milliseconds
 * @param heardMs when its last hello about this master arrived
 * @param heardCurrentEpoch the current epoch in that hello
 * @param heardConfigEpoch the configuration epoch in that hello
 * @param heardAddress the master's address in that hello; null before the first hello
 * @param helloMs when it last accepted a hello from this sentinel
 * @param helloAskedMs when a hello was last sent to it
 * @param masterDown true if it reports the master as down
 * @param answeredMs when it last replied to is-master-down-by-addr
 * @param askedMs when is-master-down-by-addr was last sent to it
 * @param votedLeader the run ID that it voted for, or null if unknown
 * @param votedEpoch the epoch of that vote
 * @param votedMs when this sentinel learned of that vote
 */
public record KnownSentinel(
        String runId,
        Address address,
        DownState health,
        long heardMs,
        long heardCurrentEpoch,
        long heardConfigEpoch,
        @Nullable Address heardAddress,
        long helloMs,
        long helloAskedMs,
        boolean masterDown,
        long answeredMs,
        long askedMs,
        @Nullable String votedLeader,
        long votedEpoch,
        long votedMs) {

    static KnownSentinel created(String runId, Address address, long nowMs) {
        return new KnownSentinel(
                runId, address, DownState.UP, nowMs, 0, 0, null, NEVER, NEVER, false, NEVER, NEVER, null, 0, NEVER);
    }

    KnownSentinel with(DownState newHealth) {
        return with(d -> d.health = newHealth);
    }

    KnownSentinel at(Address newAddress) {
        return with(d -> d.address = newAddress);
    }

    KnownSentinel withHello(long current, long config, Address master, long nowMs) {
        return with(d -> {
            d.heardMs = nowMs;
            d.heardCurrentEpoch = current;
            d.heardConfigEpoch = config;
            d.heardAddress = master;
        });
    }

    KnownSentinel helloAsked(long nowMs) {
        return with(d -> d.helloAskedMs = nowMs);
    }

    KnownSentinel helloAccepted(long nowMs) {
        return with(d -> d.helloMs = nowMs);
    }

    KnownSentinel asked(long nowMs) {
        return with(d -> d.askedMs = nowMs);
    }

    /** Returns true if is-master-down-by-addr was last sent to it after its last reply. */
    boolean isReplyPending() {
        return askedMs > answeredMs;
    }

    KnownSentinel answered(boolean down, long nowMs) {
        return with(d -> {
            d.masterDown = down;
            d.answeredMs = nowMs;
        });
    }

    KnownSentinel voted(String leader, long epoch, long nowMs) {
        return with(d -> {
            d.votedLeader = leader;
            d.votedEpoch = epoch;
            d.votedMs = nowMs;
        });
    }

    /**
     * Clears the master-down report, which has expired or refers to a former master. Keeps the vote, because epochs are
     * never reused.
     */
    KnownSentinel withoutDownReport(long asked) {
        return with(d -> {
            d.masterDown = false;
            d.askedMs = asked;
        });
    }

    private KnownSentinel with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.done();
    }

    /** Mutable builder for modified copies of this record. */
    private final class Draft {
        String runId = runId();
        Address address = address();
        DownState health = health();
        long heardMs = heardMs();
        long heardCurrentEpoch = heardCurrentEpoch();
        long heardConfigEpoch = heardConfigEpoch();

        @Nullable
        Address heardAddress = heardAddress();

        long helloMs = helloMs();
        long helloAskedMs = helloAskedMs();
        boolean masterDown = masterDown();
        long answeredMs = answeredMs();
        long askedMs = askedMs();

        @Nullable
        String votedLeader = votedLeader();

        long votedEpoch = votedEpoch();
        long votedMs = votedMs();

        KnownSentinel done() {
            return new KnownSentinel(
                    runId,
                    address,
                    health,
                    heardMs,
                    heardCurrentEpoch,
                    heardConfigEpoch,
                    heardAddress,
                    helloMs,
                    helloAskedMs,
                    masterDown,
                    answeredMs,
                    askedMs,
                    votedLeader,
                    votedEpoch,
                    votedMs);
        }
    }
}
