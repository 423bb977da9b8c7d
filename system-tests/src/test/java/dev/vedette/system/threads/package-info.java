/** Clients must not be able to tell whether their sockets are on I/O threads. */
@NullMarked
package dev.vedette.system.threads;

import org.jspecify.annotations.NullMarked;
