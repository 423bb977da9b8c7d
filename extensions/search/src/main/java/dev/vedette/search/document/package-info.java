/**
 * Reads the attributes of hashes and JSON documents. Input: a definition and a key's content. Output: typed values for
 * indexing, and fields for replies. Thread: the event loop copies the values, and any thread parses them.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.document;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
