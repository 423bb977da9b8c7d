/** Tests of encryption, without sockets. */
@NullMarked
package dev.vedette.wire.tls;

import org.jspecify.annotations.NullMarked;
