/** Configuration directives, shared by the store and the sentinel. */
@NullMarked
package dev.vedette.config;

import org.jspecify.annotations.NullMarked;
