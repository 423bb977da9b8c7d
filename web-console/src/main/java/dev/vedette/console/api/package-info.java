/**
 * What every JSON route of the console shares: the role that it demands, its errors, and the audit log.
 *
 * <p>In: HTTP requests whose {@link dev.vedette.console.api.Caller} is known. Out: JSON answers and audit entries.
 * Handlers run on the console's event loop.
 */
@NullMarked
package dev.vedette.console.api;

import org.jspecify.annotations.NullMarked;
