/**
 * Authentication and auditing: the users file, passwords, sessions, single sign-on and the audit file.
 *
 * <p>In: cookies, Basic credentials and logins. Out: a {@link dev.vedette.console.api.Caller} for each request. The
 * console's event loop owns the state; hashing and file I/O run on worker threads.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.access;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
