/**
 * Not API. Turns calls of the API into requests to a node host, which is bundled as nested jars and needs JDK 25. The
 * host runs in a class loader of its own, in this JVM or in a child process. Requests run on the caller's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.embedded.impl;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
