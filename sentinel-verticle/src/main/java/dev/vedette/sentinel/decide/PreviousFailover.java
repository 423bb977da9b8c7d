package dev.vedette.sentinel.decide;

/**
 * A failover away from a master that replied to PING with MISCONF. See {@link FailoverViability}.
 *
 * @param atMs when the master was replaced
 */
record PreviousFailover(long atMs) {}
