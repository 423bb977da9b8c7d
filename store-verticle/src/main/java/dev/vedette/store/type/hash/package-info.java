/** Hashes with field expiry: the value, its commands and its RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.hash;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
