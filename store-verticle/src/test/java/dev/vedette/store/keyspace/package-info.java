/** Tests of the key table. */
@NullMarked
package dev.vedette.store.keyspace;

import org.jspecify.annotations.NullMarked;
