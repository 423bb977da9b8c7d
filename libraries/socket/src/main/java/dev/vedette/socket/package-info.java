/**
 * A blocking RESP connection for code that needs raw bytes or must not load Vert.x. All other code uses {@code dev.vedette.client}.
 *
 * <p>In: commands or bytes. Out: replies or bytes. Everything runs on the caller's thread and needs only Java 17.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.socket;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
