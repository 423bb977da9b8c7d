/**
 * Vedette and Redis in one replication group, in every role. All servers must have identical data, whether it arrived in a
 * snapshot or in the replication stream.
 */
@NullMarked
package dev.vedette.system.interop;

import org.jspecify.annotations.NullMarked;
