package dev.vedette.topology.quorum;

/** A rule of quorum mode that the simulation can leave out, to show that the rule is needed. */
enum Rule {
    NEW_COPY_AT_START,
    NEW_COPY_BEFORE_FULL_SYNC,
    COMMIT_LOWEST_OFFSET,
    HOLD_REPLIES,
    CONFIRM_READS,
    WAIT_UNTIL_REMOVED,
    WAIT_WHILE_ADDING,
    PROMOTE_FROM_SET,
    FENCE_OLD_MASTER,
    REGISTER_AFTER_START,
    DISCARD_HELD_REPLIES,
    REFUSE_MANUAL_CHANGES
}
