/**
 * Index definitions. Input: the arguments of FT.CREATE and FT.ALTER. Output: an immutable definition, and the command that
 * recreates it. Loads no Lucene class. Thread: any.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.schema;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
