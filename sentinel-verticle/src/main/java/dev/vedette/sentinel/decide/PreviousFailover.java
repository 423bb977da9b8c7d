package dev.vedette.sentinel.decide;

/**
 * A failover away from a master that replied to PING with an error. See {@link FailoverViability}.
 *
 * @param pingError the master's last PING reply
 * @param atMs when the master was replaced
 */
record PreviousFailover(Event.Pong pingError, long atMs) {}
