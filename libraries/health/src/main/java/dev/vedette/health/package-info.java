/**
 * The one assessment of health: whether each shard accepts writes, which losses it would survive, and each problem with its remedy.
 *
 * <p>In: a {@link dev.vedette.health.view.DeploymentView}. Out: an {@link
 * dev.vedette.health.Assessment}, and its {@link dev.vedette.health.Headline}.
 * The rules are pure functions and may run on any thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.health;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
