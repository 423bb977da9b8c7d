/**
 * Browsing, measuring, reading and editing keys. In: requests that name a node and a database. Out: JSON in which all data
 * is written as {@link dev.vedette.console.client.Escapes} does.
 *
 * <p>Each request does a bounded amount of work and returns a cursor. The page asks for the next step, so nothing is kept
 * here and a closed tab ends the load on the node.
 *
 * <p>Thread: the console's event loop.
 */
@NullMarked
package dev.vedette.console.keys;

import org.jspecify.annotations.NullMarked;
