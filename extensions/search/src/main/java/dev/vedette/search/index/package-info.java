/**
 * The indexes of one server, and their link to the keyspace.
 *
 * <p>Input: definitions, changed keys and queries. Output: documents for each index's engine, and rows. Thread: the event
 * loop, except for {@code LocalRowSource}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.index;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
