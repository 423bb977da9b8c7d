/**
 * Assembles a server or a sentinel from its verticles, for the programs and for embedding.
 *
 * <p>Input: a configuration and the host's callbacks. Output: deployed verticles. Callable from any thread; the
 * verticles run on the event loop that the host chooses.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.assembly;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
