/**
 * The commands that create, change, drop and describe indexes and aliases. Input: a command. Output: a change of the
 * catalog, and the reply. Thread: the event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.admin;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
