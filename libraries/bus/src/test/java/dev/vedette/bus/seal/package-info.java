/** Tests of message encryption and authentication. */
@NullMarked
package dev.vedette.bus.seal;

import org.jspecify.annotations.NullMarked;
