/** Processes in one Hazelcast cluster, with foreign members and other versions. */
@NullMarked
package dev.vedette.system.cluster;

import org.jspecify.annotations.NullMarked;
