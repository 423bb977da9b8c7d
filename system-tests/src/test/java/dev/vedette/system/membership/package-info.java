/** Processes in one Hazelcast cluster, with foreign members and other versions. */
@NullMarked
package dev.vedette.system.membership;

import org.jspecify.annotations.NullMarked;
