/** Sentinel processes that monitor real servers, and mixed groups with redis-sentinel. */
@NullMarked
package dev.vedette.system.sentinel;

import org.jspecify.annotations.NullMarked;
