/** Tests of sealed records. */
@NullMarked
package dev.vedette.bus.seal;

import org.jspecify.annotations.NullMarked;
