/**
 * The ACL engine of the store and the sentinel: users, rules, permission checks, ACL LOG, and the ACL and AUTH commands.
 *
 * <p>Input: the user configuration, commands to check, and a server's clients and settings through {@link
 * dev.vedette.acl.AclHost}. Output: replies and denials. The server's event loop owns its {@link dev.vedette.acl.Acl}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.acl;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
