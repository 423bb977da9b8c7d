/** Tests of the records on the event bus. */
@NullMarked
package dev.vedette.bus.cluster;

import org.jspecify.annotations.NullMarked;
