/** Tests of the change stream and the replication state. */
@NullMarked
package dev.vedette.store.state.change;

import org.jspecify.annotations.NullMarked;
