/** Failovers in each mode on slow disks, on other networks and beside a stalled Hazelcast. */
@NullMarked
package dev.vedette.system.rough;

import org.jspecify.annotations.NullMarked;
