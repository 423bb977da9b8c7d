/**
 * A deployment on several simulated hosts, with network partitions. The tests are skipped if the machine does not permit
 * network namespaces.
 */
@NullMarked
package dev.vedette.system.hosts;

import org.jspecify.annotations.NullMarked;
