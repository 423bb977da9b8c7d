package dev.vedette.topology.migration;

/** The rules that the simulation can leave out, to show that each is needed. */
enum Rule {
    PROMOTION_ABORTS,
    HOLD_READS,
    NEVER_RESUME_AFTER_COMMIT,
    WAIT_FOR_TARGET_REPLICAS,
    WAIT_FOR_TARGET_AOF,
    NO_EXPIRY_WHILE_IMPORTING,
    DELETE_LEFTOVERS_FIRST,
    PROMOTE_ONLY_AT_OFFSET,
    PROMOTE_ONLY_FROM_CURRENT_HISTORY
}
