/** Tests of the generic key commands. */
@NullMarked
package dev.vedette.store.family.key;

import org.jspecify.annotations.NullMarked;
