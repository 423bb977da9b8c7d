/** Tests of snapshots and loads, on in-memory keyspaces and a manually driven event loop. */
@NullMarked
package dev.vedette.store.persistence.snapshot;

import org.jspecify.annotations.NullMarked;
