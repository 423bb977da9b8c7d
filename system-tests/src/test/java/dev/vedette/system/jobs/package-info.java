/** Runs job queues on real client libraries through planned operations. */
@NullMarked
package dev.vedette.system.jobs;

import org.jspecify.annotations.NullMarked;
