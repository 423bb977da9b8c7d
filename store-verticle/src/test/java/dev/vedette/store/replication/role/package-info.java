/** Tests of the store's replication state, on an in-memory server. The tests play the replication verticle. */
@NullMarked
package dev.vedette.store.replication.role;

import org.jspecify.annotations.NullMarked;
