/**
 * What a node's page shows beyond INFO: clients, slow log, latency and configuration. In: requests that name a node.
 * Out: JSON made of the node's replies, without secrets.
 *
 * <p>Thread: the console's event loop.
 */
@NullMarked
package dev.vedette.console.inspect;

import org.jspecify.annotations.NullMarked;
