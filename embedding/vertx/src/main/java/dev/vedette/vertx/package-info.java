/** Deploys servers and sentinels on an application's own Vert.x 5 instance. See {@link dev.vedette.vertx.VedetteVerticles}. */
@NullMarked
package dev.vedette.vertx;

import org.jspecify.annotations.NullMarked;
