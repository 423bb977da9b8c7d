/**
 * TLS with the semantics of Redis's {@code tls-*} directives. Input: directive values and PEM files. Output: Netty handlers
 * ({@link dev.vedette.wire.tls.Encryption}) and Vert.x options ({@link dev.vedette.wire.tls.VertxCertificates}).
 *
 * <p>Both classes are thread-safe. A handler belongs to its channel's event loop; key exchange and certificate verification
 * run on a small shared thread pool, and reloads on a Vert.x worker.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.wire.tls;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
