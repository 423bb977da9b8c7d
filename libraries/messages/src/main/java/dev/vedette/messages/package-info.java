/**
 * Translatable messages. In: a code and its parameters. Out: the English text, and the code and parameters from which the page builds other languages.
 * The templates are in {@code en.json} and {@code zh.json}. All types are thread-safe.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.messages;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
