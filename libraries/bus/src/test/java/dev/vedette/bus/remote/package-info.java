/** Tests of the records on the event bus. */
@NullMarked
package dev.vedette.bus.remote;

import org.jspecify.annotations.NullMarked;
