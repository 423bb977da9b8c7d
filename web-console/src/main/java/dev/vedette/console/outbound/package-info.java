/**
 * The console's outgoing HTTPS connections, to the OpenID provider and to webhooks.
 *
 * <p>In: CA files and the environment. Out: an HTTP client that trusts those CAs. Files are read on a worker thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.outbound;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
