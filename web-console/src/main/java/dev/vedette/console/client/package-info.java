/**
 * The console as a client of one node, for the length of a request. In: commands, one byte in each char. Out: replies, or
 * a {@link dev.vedette.console.api.Refusal} that names the node and says what went wrong.
 *
 * <p>Thread: the console's event loop.
 */
@NullMarked
package dev.vedette.console.client;

import org.jspecify.annotations.NullMarked;
