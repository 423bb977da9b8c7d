package dev.vedette.topology.migration;

import java.util.List;

/**
 * The source's side of one migration.
 *
 * <pre>
 *   phase        event             next phase   effects
 *   OPENING      Opened            COPYING      SendSnapshot
 *   COPYING      SnapshotSent      CATCHING_UP  SendChanges
 *   CATCHING_UP  CaughtUp          HOLDING      Finish
 *   HOLDING      Confirmed         COMMITTING   ProposeCommit
 *   all above    Failed            ABORTING     Disconnect, ProposeAbort
 *   COMMITTING   Failed            UNDECIDED    Disconnect, ProposeAbort
 *   COMMITTING   Ended, committed  RELEASING    PassMap
 *   RELEASING    MapPassed, Failed DONE         Disconnect
 *   any other    Ended             DONE         Disconnect
 * </pre>
 *
 * <p>Invariant: from the last change that the target receives until the map shows the outcome, the source neither reads nor
 * writes the slots. Once Commit is proposed it can still be applied after any delay, so no failure ends that time.
 */
public final class SourceRules {

    /** The source's state. */
    public enum Phase {
        OPENING,
        COPYING,
        CATCHING_UP,
        HOLDING,
        COMMITTING,
        /** Commit and Abort have both been proposed. */
        UNDECIDED,
        /** Committed. Clients are redirected once the target has the new map, so that it does not send them back. */
        RELEASING,
        /** Abort has been proposed and Commit never will be. */
        ABORTING,
        DONE;

        /** Returns how the source treats reads and writes of the migrating slots. */
        public Access access() {
            return switch (this) {
                case HOLDING, COMMITTING, RELEASING -> Access.HOLD;
                case UNDECIDED -> Access.REFUSE;
                case OPENING, COPYING, CATCHING_UP, ABORTING, DONE -> Access.SERVE;
            };
        }
    }

    /** The treatment of a command on a migrating slot. */
    public enum Access {
        /** Run or redirect it, as the map says. */
        SERVE,
        /** Postpone it. */
        HOLD,
        /** Reply with an error without running it. */
        REFUSE
    }

    /** An input. */
    public sealed interface Event {}

    /** The target has deleted any leftover keys of the slots and accepts data. */
    public record Opened() implements Event {}

    public record SnapshotSent() implements Event {}

    /** The target and its replicas have all but a few changes. */
    public record CaughtUp() implements Event {}

    /** The target's replicas and AOF have every change, up to this offset of the target's replication stream. */
    public record Confirmed(long targetOffset) implements Event {}

    /** An error, a timeout or a flush. */
    public record Failed() implements Event {}

    /** The map no longer lists the migration. */
    public record Ended(boolean committed) implements Event {}

    public record MapPassed() implements Event {}

    /** An output. Effects are performed in order. */
    public sealed interface Effect {}

    /** Fix a snapshot point, send the slots' keys, and record their later changes. */
    public record SendSnapshot() implements Effect {}

    /** Send the recorded changes, and new ones as they happen. */
    public record SendChanges() implements Effect {}

    /** Send the remaining changes and request the target's confirmation. */
    public record Finish() implements Effect {}

    public record ProposeCommit(long targetOffset) implements Effect {}

    public record ProposeAbort() implements Effect {}

    /** Send the current map to the target. */
    public record PassMap() implements Effect {}

    /** Stop copying and close the link to the target. */
    public record Disconnect() implements Effect {}

    /** The result of an event. */
    public record Step(Phase phase, List<Effect> effects) {}

    private SourceRules() {}

    /** Returns the next phase and the effects. An event that does not apply in the phase is ignored. */
    public static Step step(Phase phase, Event event) {
        return switch (event) {
            case Opened _ when phase == Phase.OPENING -> to(Phase.COPYING, new SendSnapshot());
            case SnapshotSent _ when phase == Phase.COPYING -> to(Phase.CATCHING_UP, new SendChanges());
            case CaughtUp _ when phase == Phase.CATCHING_UP -> to(Phase.HOLDING, new Finish());
            case Confirmed(long offset) when phase == Phase.HOLDING -> to(Phase.COMMITTING, new ProposeCommit(offset));
            case Ended(boolean committed)
            when committed && phase == Phase.COMMITTING -> to(Phase.RELEASING, new PassMap());
            case Ended _ when phase != Phase.RELEASING && phase != Phase.DONE -> to(Phase.DONE, new Disconnect());
            case MapPassed _ when phase == Phase.RELEASING -> to(Phase.DONE, new Disconnect());
            case Failed _ -> failed(phase);
            default -> to(phase);
        };
    }

    private static Step failed(Phase phase) {
        return switch (phase) {
            case OPENING, COPYING, CATCHING_UP, HOLDING -> to(Phase.ABORTING, new Disconnect(), new ProposeAbort());
            case COMMITTING -> to(Phase.UNDECIDED, new Disconnect(), new ProposeAbort());
            case RELEASING -> to(Phase.DONE, new Disconnect());
            case UNDECIDED, ABORTING, DONE -> to(phase);
        };
    }

    private static Step to(Phase phase, Effect... effects) {
        return new Step(phase, List.of(effects));
    }
}
