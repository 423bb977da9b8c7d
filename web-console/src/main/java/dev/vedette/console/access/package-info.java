/**
 * Who uses the console: the users file, passwords, sessions, single sign-on and the audit file.
 *
 * <p>In: cookies, Basic credentials and logins. Out: a {@link dev.vedette.console.api.Caller} on each request. The
 * console's event loop owns the state; hashing and files run on worker threads.
 */
@NullMarked
package dev.vedette.console.access;

import org.jspecify.annotations.NullMarked;
