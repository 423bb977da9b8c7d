/** The parser for the reply to INFO. Input: untrusted text. Thread-safe. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.info;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
