/**
 * Popular client libraries, each connected to a replication group through three sentinels. They must resume automatically
 * after a crash or a planned failover. Each depends on different details of the replies and the order of events.
 */
@NullMarked
package dev.vedette.system.clients;

import org.jspecify.annotations.NullMarked;
