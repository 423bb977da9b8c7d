/**
 * Invalid input: protocol errors, incomplete commands, idle connections, and files that cannot be read or written. The
 * server must report Redis's errors, which the same tests check against Redis, and keep serving other clients.
 */
@NullMarked
package dev.vedette.system.broken;

import org.jspecify.annotations.NullMarked;
