/**
 * Search: indexes on hashes and JSON documents, and the FT.* commands. docs/internals/search.md describes the design.
 *
 * <p>This package only declares the commands and the type, so that a server loads the handlers on first use.
 * Thread: the event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
