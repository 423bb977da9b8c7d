/** Tests of channel handlers, without sockets. */
@NullMarked
package dev.vedette.net;

import org.jspecify.annotations.NullMarked;
