/**
 * Tokenization, stop words and stemming. Input: a text. Output: its words and their stems. Thread: any.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.text;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
