/**
 * The hash table of packed buckets that large hashes and large sets share.
 *
 * <p>Input and output: byte slices, valid until the next write. Thread: that of the owning value; any thread
 * may read a pinned value.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.table;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
