/** Cluster mode with real processes, driven by redis-cli and by the cluster clients of common libraries. */
@NullMarked
package dev.vedette.system.sharding;

import org.jspecify.annotations.NullMarked;
