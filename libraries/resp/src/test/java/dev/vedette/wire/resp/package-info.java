/** Tests of the RESP codecs outside the store, with split and truncated input and Redis's protocol errors. */
@NullMarked
package dev.vedette.wire.resp;

import org.jspecify.annotations.NullMarked;
