/** The parser for the reply to INFO. Input: untrusted text. Thread-safe. */
@NullMarked
package dev.vedette.info;

import org.jspecify.annotations.NullMarked;
