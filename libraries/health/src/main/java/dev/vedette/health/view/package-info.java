/**
 * Immutable snapshots of a deployment, which are the input of the {@link dev.vedette.health.Assessment}. An observer builds them from
 * reports and polls. All types are thread-safe.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.health.view;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
