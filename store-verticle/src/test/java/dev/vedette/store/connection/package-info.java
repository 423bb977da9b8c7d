/** Tests of client connections. */
@NullMarked
package dev.vedette.store.connection;

import org.jspecify.annotations.NullMarked;
