/** Tests of the key table. */
@NullMarked
package dev.vedette.keyspace;

import org.jspecify.annotations.NullMarked;
