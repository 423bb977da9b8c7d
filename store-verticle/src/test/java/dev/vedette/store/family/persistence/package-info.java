/** Tests of saving and shutdown, on in-memory servers. */
@NullMarked
package dev.vedette.store.family.persistence;

import org.jspecify.annotations.NullMarked;
