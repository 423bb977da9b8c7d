/** Tests of the commands on streams. */
@NullMarked
package dev.vedette.store.family.stream;

import org.jspecify.annotations.NullMarked;
