/**
 * Access control: users, ACL rules, permission checks and the ACL command.
 *
 * <p>Input: ACL commands, the user configuration, and each command that the dispatcher checks. Output: replies, denials
 * and ACL LOG entries. Runs on the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.acl;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
