/**
 * Rules that detect problems in the deployment.
 *
 * <p>In: a {@link dev.vedette.console.observe.DeploymentView}. Out: a list of {@link
 * dev.vedette.console.condition.Condition}, most severe first, and the {@link dev.vedette.console.condition.Headline}.
 * The rules are pure functions and may run on any thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.condition;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
