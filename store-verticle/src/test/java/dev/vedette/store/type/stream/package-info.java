/** Tests of the commands on streams. */
@NullMarked
package dev.vedette.store.type.stream;

import org.jspecify.annotations.NullMarked;
