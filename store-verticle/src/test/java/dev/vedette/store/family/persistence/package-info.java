/** Saving and ending, on servers in memory. */
@NullMarked
package dev.vedette.store.family.persistence;

import org.jspecify.annotations.NullMarked;
