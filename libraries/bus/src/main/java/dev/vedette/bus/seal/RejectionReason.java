package dev.vedette.bus.seal;

/** The reason why a record was rejected. */
public enum RejectionReason {
    /** The record is not encrypted, because its sender has no secret. */
    UNSEALED,
    /** The sender uses a secret that this process does not have. */
    OTHER_SECRET,
    /** The secret is known but authentication failed: the record was modified or was meant for another destination. */
    ALTERED,
    /** The record is a replay, or its sender no longer exists. */
    REPEATED,
    /** The record is encrypted, but this process has no secret. */
    SEALED
}
