/**
 * The store's side of access control. The engine is in {@link dev.vedette.acl}.
 *
 * <p>Input: the user configuration, and each command that the dispatcher checks. Output: denials. Runs on the store
 * verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.acl;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
