package dev.vedette.topology;

/**
 * The reply to CONTROL STANDBY: a master's committed state as a standby.
 *
 * @param standby whether the master refuses writes
 * @param offset the end of its last change
 * @param positions those of the group's latest period as a standby
 */
public record StandbyReport(
        boolean standby, String shardId, SlotSet slots, String replid, long offset, StandbyPositions positions) {}
