/**
 * The HTTP server behind the page. In: {@link dev.vedette.health.view.DeploymentView}s and browser requests. Out: the
 * page's files, the state as JSON, and a stream of changes to each browser.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.show;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
